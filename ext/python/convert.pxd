"""Converts the parameter types of telha_queue/engines/interface.py to the core's structs. Requires the GIL.

The structs borrow their data, so the caller must keep the Python objects alive until the operation returns.
"""

from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_GET_SIZE
from libc.stdint cimport int64_t

from cache.cache cimport KindFilter, List, kMaxKinds
from ops.archive cimport JobRef
from ops.new_job cimport NewJobView
from ops.transact cimport DataWrite, JobGroup
from ops.update cimport JobUpdate
from python.values cimport read_command
from record.command cimport COMPLETE, FAIL, Cause, Command, make_command
from record.keys cimport JOB_ID_BYTES, SCOPE_BYTES
from record.record cimport Bytes, nil, stored_cost
from storage.storage cimport Durability, JobSettings, Settings
from store.apply cimport MAX_INLINE_BYTES
from store.lease_order cimport LeaseRequest
from telha_queue._internal._codec cimport JobRecord
from telha_queue._internal._facade cimport NewJob, LeaseToken

cdef extern from *:
    const char* PyUnicode_AsUTF8AndSize(object text, Py_ssize_t* size) except NULL


cdef inline Bytes borrow_bytes(bytes data) noexcept:
    """Borrow the contents of a bytes object."""
    cdef Bytes span
    span.data = PyBytes_AS_STRING(data)
    span.size = PyBytes_GET_SIZE(data)
    return span


cdef inline Bytes borrow_utf8(str text) except *:
    """Borrow the UTF-8 encoding of a str. The buffer is owned by the str."""
    cdef Bytes span
    cdef Py_ssize_t size = 0
    span.data = PyUnicode_AsUTF8AndSize(text, &size)
    span.size = size
    return span


cdef inline const char* bytes_or_null(bytes data, Py_ssize_t size) except? NULL:
    """Borrow a fixed-length bytes object, such as a scope, job id or key. Returns NULL for None."""
    if data is None:
        return NULL
    if PyBytes_GET_SIZE(data) != size:
        raise ValueError(f"got {PyBytes_GET_SIZE(data)} bytes, expected {size}")
    return PyBytes_AS_STRING(data)


cdef inline int read_job_ref(job, JobRef* out) except -1:
    """Read a job id or a JobRecord. A record also supplies the row that the job is expected to have."""
    if isinstance(job, JobRecord):
        out.expected_row = &(<JobRecord>job)._row
        out.job_id = (<JobRecord>job)._row.job_id()
    elif isinstance(job, bytes):
        out.expected_row = NULL
        out.job_id = bytes_or_null(job, JOB_ID_BYTES)
    else:
        raise TypeError("job must be a job id (bytes) or a JobRecord")
    return 0


cdef inline int read_token(LeaseToken token, JobUpdate* update) except -1:
    if token is None or token.id_bytes == NULL:
        raise TypeError("token must be an initialized LeaseToken")
    update.scope = token.scope_key
    update.job_id = token.id_bytes
    update.known_key = NULL
    update.expected_row = NULL
    if not token._row.is_null():
        update.known_key = token._row.key()
    update.command.worker_id = token.worker
    update.command.lease_generation = token.lease_generation
    return 0


cdef inline int read_result(bytes result, Command* command) except -1:
    """Set the result of a COMPLETE command, if any."""
    if result is not None:
        set_result(borrow_bytes(result), command)
    return 0


cdef inline void set_result(Bytes result, Command* command) noexcept:
    """A result over MAX_INLINE_BYTES is stored in a separate row."""
    command.result_bytes = <int64_t>result.size
    if command.result_bytes > MAX_INLINE_BYTES:
        command.external_result = result
    else:
        command.result = result


cdef inline int read_failure(failure, Command* command) except -1:
    """Read the arguments of a FAIL command."""
    detail, retryable, delay_us, cause, default_max_attempts = failure
    command.detail = borrow_utf8(detail)
    command.retryable = retryable
    command.delay_us = -1 if delay_us is None else delay_us
    command.cause = <Cause><int>cause
    command.default_max_attempts = -1 if default_max_attempts is None else default_max_attempts
    return 0


cdef inline int read_endings(
    list tokens, tuple results, tuple failures, bint accept_late, List[JobUpdate]* out
) except -1:
    """Read the completions and failures of `Engine.finish_many`."""
    cdef Py_ssize_t completions = len(tokens) - len(failures)
    cdef Py_ssize_t i
    cdef JobUpdate completion
    if completions < 0 or (results is not None and len(results) != completions):
        raise ValueError("there must be one token for each result and each failure")
    completion.command = make_command(COMPLETE)
    completion.command.accept_late = accept_late
    out.fill(len(tokens), completion)
    for i in range(len(tokens)):
        if i >= completions:
            out.at(i).command = make_command(FAIL)
            read_failure(failures[i - completions], &out.at(i).command)
        elif results is not None:
            read_result(results[i], &out.at(i).command)
        read_token(tokens[i], out.at(i))
    return 0


cdef inline int read_updates(list tokens, list commands, List[JobUpdate]* out) except -1:
    """Read the arguments of `Engine.update_many`."""
    cdef Py_ssize_t i
    if len(commands) != len(tokens):
        raise ValueError("there must be one token for each command")
    out.resize(len(tokens))
    for i in range(len(tokens)):
        if i > 0 and commands[i] is commands[i - 1]:
            out.at(i).command = out.at(i - 1).command
        else:
            read_command(commands[i], &out.at(i).command)
        read_token(tokens[i], out.at(i))
    return 0


cdef inline int read_new_job(NewJob job, NewJobView* out) except -1:
    if job is None or job.kind is None:
        raise TypeError("job must be an initialized NewJob")
    out.kind = borrow_utf8(job.kind)
    out.payload = borrow_bytes(job.payload)
    out.priority = job.priority
    out.not_before = job.not_before_us
    out.idempotency_key.data = NULL
    out.idempotency_key.size = 0
    if job.idempotency_key is not None:
        out.idempotency_key = borrow_utf8(job.idempotency_key)
    out.headers.data = NULL
    out.headers.size = 0
    if job.headers_value is not None:
        out.headers = borrow_bytes(job.headers_value)
    out.group = nil()
    if job.group is not None:
        out.group = borrow_utf8(job.group)
    out.unique_key.data = NULL
    out.unique_key.size = 0
    if job.unique_key is not None:
        out.unique_key = borrow_utf8(job.unique_key)
        out.unique_until = job.unique_until
        out.on_conflict = job.on_conflict
        out.max_wait_us = job.max_wait_us
    out.depends_on.data = NULL
    out.depends_on.size = 0
    if job.depends_on is not None:
        if PyBytes_GET_SIZE(job.depends_on) % JOB_ID_BYTES != 0:
            raise ValueError("depends_on must be a concatenation of 16-byte job ids")
        out.depends_on = borrow_bytes(job.depends_on)
        out.dependency_policy = job.dependency_policy
    out.max_attempts = job.attempt_limit
    out.expires_at = job.expires_at_us
    out.cost = stored_cost(job.cost)
    return 0


cdef inline int read_kinds(kinds, KindFilter* out) except -1:
    """Read a telha_queue.engines.interface.Kinds."""
    out.count = 0
    if kinds is None:
        return 0
    if type(kinds) is not tuple:
        out.set_table(borrow_bytes(<bytes?>kinds.table))
        return 0
    if <size_t>len(<tuple>kinds) > kMaxKinds:
        raise ValueError(f"a filter of more than {kMaxKinds} kinds must be a LongFilter")
    for text, is_exact in <tuple>kinds:
        out.patterns[out.count].text = borrow_utf8(text)
        out.patterns[out.count].is_exact = is_exact
        out.count += 1
    return 0


cdef inline int read_lease_request(kinds, int64_t now_us, KindFilter* kinds_out, LeaseRequest* out) except -1:
    """Build a LeaseRequest. `out` points to `kinds_out`, which must outlive it."""
    out.kinds = kinds_out
    out.now_us = now_us
    return read_kinds(kinds, kinds_out)


cdef inline int read_config(bytes path, config, Settings* out) except -1:
    """Read the fixed settings of a telha_queue.config.QueueConfig."""
    from telha_queue.config import DURABILITIES

    out.set_path(PyBytes_AS_STRING(path), PyBytes_GET_SIZE(path))
    out.durability = <Durability><int>DURABILITIES.index(config.durability)
    out.group_sync_ms = config.group_sync_ms
    out.memtable_bytes = config.memtable_bytes
    out.block_cache_bytes = config.block_cache_bytes
    out.window_jobs = config.window_jobs
    return 0


cdef inline int read_job_settings(config, JobSettings* out) except -1:
    """Read the other settings of a QueueConfig."""
    cdef Bytes name
    out.is_fair = config.fairness == "fair"
    out.max_attempts = config.max_attempts
    out.max_crashes = config.max_crashes
    out.lease_grace_us = round(config.lease_grace_secs * 1_000_000)
    out.backoff_base_secs = config.backoff_base_secs
    out.backoff_factor = config.backoff_factor
    out.backoff_cap_secs = config.backoff_cap_secs
    out.idempotency_us = round(config.idempotency_secs * 1_000_000)
    out.archive_after_us = round(config.archive_after_secs * 1_000_000)
    out.purge_after_us = round(config.purge_after_secs * 1_000_000)
    out.purge_completed_after_us = round(config.purge_completed_after_secs * 1_000_000)
    for kind, base_secs in config.backoff_base_secs_by_kind.items():
        name = borrow_utf8(kind)
        out.add_kind_base(name.data, name.size, base_secs)
    return 0


cdef inline int read_update(bytes scope, bytes job_id, command, bytes result, JobUpdate* out) except -1:
    out.scope = bytes_or_null(scope, SCOPE_BYTES)
    out.job_id = bytes_or_null(job_id, JOB_ID_BYTES)
    out.known_key = NULL
    out.expected_row = NULL
    read_command(command, &out.command)
    return read_result(result, &out.command)


cdef inline int read_job_group(bytes scope, list jobs, List[NewJobView]* c_jobs, JobGroup* out) except -1:
    out.scope = bytes_or_null(scope, SCOPE_BYTES)
    out.first = c_jobs.size()
    out.count = len(jobs)
    for job in jobs:
        read_new_job(job, c_jobs.add())
    return 0


cdef inline int read_data_write(bytes key, bytes value, DataWrite* out) except -1:
    out.key = borrow_bytes(key)
    out.value = nil() if value is None else borrow_bytes(value)
    return 0
