# Selects the RocksDB sources that scripts/build-rocksdb.sh compiles, and their optimization level.
# CMake includes this file in RocksDB's own project, which stays unmodified.
if(CMAKE_VERSION VERSION_LESS 3.19)
  message(FATAL_ERROR "CMake ${CMAKE_VERSION} is too old; install CMake 3.19 or newer")
endif()

# Each list holds regular expressions for the start of a source path. Unlisted sources are hot, and compiled with -O2.

# Not compiled, unless listed in `required`.
set(omitted
  test_util/ tools/ utilities/ "cache/(clock|compressed|tiered)" "db/(c|experimental|repair)[.]" env/fs_on_demand
  "db/db_impl/.*(compacted|follower|secondary)" "table/(adaptive|external|sst_file_dumper|sst_file_reader)"
)
set(required
  # Called by the queue or its benchmarks
  "utilities/(checkpoint|table_properties_collectors)/"
  # Referenced by the rest of RocksDB
  "utilities/(compaction_filters|counted_fs|env_timed|merge_operators|object_registry|trace/|wal_filter|write_batch)"
  utilities/transactions/snapshot_checker
)
# Compiled without optimization. Nothing here may run once per row or per write.
set(cold
  # Setup, errors and reporting. The option parser stays hot: it takes much of the time to open a queue.
  "db/(convenience|db_filesnapshot|db_info|error_handler|event_helpers|internal_stats|periodic|version_edit_handler)"
  "env/(env|file_system|unique_id_gen)[.]" logging/ "monitoring/.*(context|history|statistics|impl|updater|windowing)"
  "options/(cf_|db_|options[.])" port/stack_trace utilities/checkpoint
  # Features that the queue does not enable
  "cache/.*(charged|reservation|secondary)" "db/compaction/.*(fifo|partitioner|service|universal)"
  "db/(attribute|blob/|coalescing|external_sst|forward|import|merge_operator|transaction_log|wal_manager|wide/)"
  db/db_impl/db_impl_experimental "env/.*(chroot|encryption|mock|remap|tracer)" "memory/.*allocator"
  "memtable/(hash|vector|wbwi)" "table/(cuckoo|persistent|plain|sst_file)" trace_replay/
  "util/(file_checksum|rate_limiter|ribbon)" "utilities/(co|env|merge|object|table|trace/|write_batch)"
)

# Moves the paths that match any of `patterns` from the list `from` to the list `to`.
function(move_matching patterns from to)
  foreach(pattern IN LISTS ${patterns})
    set(matching ${${from}})
    list(FILTER matching INCLUDE REGEX "^${pattern}")
    list(FILTER ${from} EXCLUDE REGEX "^${pattern}")
    list(APPEND ${to} ${matching})
  endforeach()
  set(${from} ${${from}} PARENT_SCOPE)
  set(${to} ${${to}} PARENT_SCOPE)
endfunction()

# Compiles `sources` in unity batches of about `batch_bytes`. Every batch parses the same headers, so batches are as
# large as fits in `job_memory_kib` of build-rocksdb.sh. With so few, a precompiled header costs as much as it saves.
function(add_objects name optimization batch_bytes sources)
  list(SORT sources) # files in one directory share most of their headers and templates
  set(total_bytes 0)
  foreach(source IN LISTS sources)
    math(EXPR batch "${total_bytes} / ${batch_bytes}")
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${batch})
    get_source_file_property(path ${source} LOCATION)
    file(SIZE ${path} bytes)
    math(EXPR total_bytes "${total_bytes} + ${bytes}")
  endforeach()
  add_library(${name} OBJECT ${sources})
  set_target_properties(${name} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  get_target_property(libraries rocksdb LINK_LIBRARIES)
  target_link_libraries(${name} PRIVATE ${libraries})
  target_compile_options(${name} PRIVATE
    ${optimization}
    -ffunction-sections # unreachable functions refer to omitted sources, so link the library with --gc-sections
    -w -Wno-all -Wno-extra # some warnings need analysis passes of their own
    --param=ggc-min-heapsize=800000 --param=ggc-min-expand=30 # GCC collects garbage at 1 GB, not at twice the live size
  )
endfunction()

function(select_sources)
  get_target_property(hot_sources rocksdb SOURCES)
  move_matching(omitted hot_sources omitted_sources)
  move_matching(required omitted_sources hot_sources)
  move_matching(cold hot_sources cold_sources)
  add_objects(hot -O2 1850000 "${hot_sources}")
  add_objects(cold -O0 900000 "${cold_sources}")

  # The linker keeps the first copy of an inline function or template. Merging the objects, hot ones first, ensures that
  # hot code never calls a cold copy.
  set(objects $<TARGET_OBJECTS:hot> $<TARGET_OBJECTS:cold>)
  add_custom_command(
    OUTPUT rocksdb.o COMMAND ${CMAKE_LINKER} -r -o rocksdb.o ${objects} DEPENDS hot cold ${objects} COMMAND_EXPAND_LISTS
  )
  set_target_properties(rocksdb PROPERTIES SOURCES ${PROJECT_BINARY_DIR}/rocksdb.o LINKER_LANGUAGE CXX)
endfunction()

# RocksDB defines its target after including this file.
cmake_language(DEFER CALL select_sources)
