"""Decodes the frequent shared-mode requests straight into the core's arguments, which borrow from the frame.

Only common, valid requests are accepted. The general path (`_channel`, then telha_queue/shared/validation.py) handles
all others and raises the errors. Once a request is declined, every further read yields nil or zero.
docs/internals/shared-protocol.md lists the tags.
"""

from libc.stdint cimport int64_t, uint64_t, uint8_t
from libc.string cimport memcpy

from cache.cache cimport KindFilter, List, kMaxKinds
from ops.new_job cimport NewJobView
from ops.prefetch cimport Prefetch
from ops.transact cimport DataWrite, JobGroup
from ops.update cimport JobUpdate
from python.convert cimport set_result
from python.direct cimport DirectCall
from python.packed cimport Input
from record.command cimport (
    CAUSE_ERROR, CHECKPOINT, COMPLETE, EXTEND, LEASE, PROGRESS, RESET, Command, Operation, make_command,
)
from record.keys cimport JOB_ID_BYTES, SCOPE_BYTES, get_be64
from record.record cimport Bytes, equal, kProgressScale, nil, stored_cost, text
from record.simple_values cimport (
    is_simple_batch_bytes, is_simple_continuation, is_simple_cost, is_simple_count, is_simple_data_key,
    is_simple_detail, is_simple_group, is_simple_idempotency_key, is_simple_kind, is_simple_max_bytes,
    is_simple_worker_id,
)
from store.receipts cimport SLOT_BYTES

cdef enum:
    # The name of the type, and the fields up to `accept_late` or up to `progress`.
    SHORT_COMMAND_ITEMS = 9
    PROGRESS_COMMAND_ITEMS = 15

cdef enum Action:
    ENQUEUE_JOBS
    LEASE_JOBS
    UPDATE_JOBS
    COMPLETE_AND_LEASE
    FINISH_JOBS
    TRANSACT

cdef struct Request:
    Action action
    bint is_batch
    bint atomic
    const char* scope  # NULL for any
    List[NewJobView] jobs
    List[JobUpdate] updates
    List[JobGroup] groups
    List[DataWrite] puts
    Command lease
    KindFilter kinds
    size_t n
    int64_t max_bytes
    Prefetch prefetch
    int64_t now_us  # the client's
    const char* slot  # NULL without a call id
    int64_t sequence


cdef inline bint read_direct(DirectCall* call, Request* out) noexcept:
    """Return whether `out` now holds the request."""
    cdef Input* rest = &call.rest
    out.scope = NULL
    out.slot = NULL
    out.prefetch.n = 0
    out.is_batch, out.atomic = False, True
    out.lease, out.n, out.max_bytes = make_command(LEASE), 1, 0
    if _starts_call(call, b"enqueue", 3):
        _read_enqueue(call, out)
    elif _starts_call(call, b"lease_next", 5):
        out.action, out.scope = LEASE_JOBS, _scope(rest)
        _read_lease(call, rest, out)
    elif _starts_call(call, b"complete", 4):
        out.action = UPDATE_JOBS
        _read_token(rest, out.updates.add())
        out.updates.at(0).command.accept_late = _flag(rest)
        _read_result(call, out.updates.at(0))
    elif _starts_call(call, b"finish_many", 7):
        _read_finish(call, out)
    elif _starts_call(call, b"complete_and_lease", 4):
        out.action = COMPLETE_AND_LEASE
        _read_token(rest, out.updates.add())
        _read_kinds(rest, &out.kinds)
        out.lease.worker_id = out.updates.at(0).command.worker_id
        out.lease.ttl_us = _ttl(call, rest)
    elif _starts_call(call, b"enqueue_many", 4):
        out.is_batch = True
        _read_enqueue(call, out)
        out.atomic = _flag(rest)
    elif _starts_call(call, b"lease_many", 7):
        out.action, out.is_batch, out.scope = LEASE_JOBS, True, _scope(rest)
        out.n = <size_t>_natural(rest)
        out.max_bytes = _natural(rest)
        _require(rest, out.n > 0 and is_simple_count(<int64_t>out.n) and is_simple_max_bytes(out.max_bytes))
        _read_lease(call, rest, out)
    elif _starts_call(call, b"complete_many", 4):
        out.action, out.is_batch = UPDATE_JOBS, True
        _read_tokens(rest, &out.updates)
        _read_accept_late(rest, &out.updates)
        out.atomic = _flag(rest)
    elif _starts_call(call, b"transact", 4):
        _read_transaction(call, out)
    elif _starts_call(call, b"progress", 5):
        out.action = UPDATE_JOBS
        _read_progress(call, out.updates.add())
    elif _starts_call(call, b"checkpoint", 5):
        out.action = UPDATE_JOBS
        _read_checkpoint(call, out.updates.add())
    else:
        return False
    out.now_us = _natural(rest)
    if not _eat(rest, c"N"):
        _require(rest, _count(rest) == 3 and _eat(rest, c"b") and _number(rest, 4) == SLOT_BYTES)
        out.slot = _take(rest, SLOT_BYTES).data
        out.sequence = _natural(rest)
        _require(rest, out.sequence > 0 and _eat(rest, c"F"))  # not a retry
    return _is_finished(rest)


cdef inline bint _starts_call(DirectCall* call, const char* method, size_t arguments) noexcept:
    if not equal(call.method, text(method)):
        return False
    _require(&call.rest, _count(&call.rest) == arguments)
    return True


# Arguments.


cdef inline size_t _read_enqueue(DirectCall* call, Request* out) noexcept:
    """Return the size of the payloads."""
    cdef Input* rest = &call.rest
    cdef size_t total_bytes = 0
    cdef size_t i
    out.action, out.scope = ENQUEUE_JOBS, _scope(rest)
    out.jobs.resize(_batch_count(rest) if out.is_batch else 1)
    for i in range(out.jobs.size()):
        _read_job(rest, out.jobs.at(i))
        _require(rest, out.jobs.at(i).payload.size <= call.max_payload_bytes)
        total_bytes += out.jobs.at(i).payload.size
    _require(rest, out.scope != NULL and is_simple_batch_bytes(<int64_t>total_bytes))
    return total_bytes


cdef inline void _read_job(Input* rest, NewJobView* job) noexcept:
    """Fill a zero-initialized job."""
    cdef bint has_cost = _eat(rest, c"C")
    cdef bint has_group = has_cost or _eat(rest, c"G")
    cdef int64_t cost
    _require(rest, has_group or _eat(rest, c"J"))
    job.not_before = job.max_attempts = job.expires_at = -1
    job.priority = <uint8_t>_number(rest, 1)
    job.kind = _span(rest)
    job.payload = _span(rest)
    if not _eat(rest, c"N"):
        job.idempotency_key = _tagged_span(rest, c"s")
        _require(rest, is_simple_idempotency_key(job.idempotency_key))
    if has_group and not _eat(rest, c"N"):
        job.group = _tagged_span(rest, c"s")
        _require(rest, is_simple_group(job.group))
    cost = <int64_t>_number(rest, 8) if has_cost else 1
    job.cost = stored_cost(cost)
    _require(rest, is_simple_kind(job.kind) and is_simple_cost(cost))


cdef inline void _read_lease(const DirectCall* call, Input* rest, Request* out) noexcept:
    _read_kinds(rest, &out.kinds)
    out.lease.worker_id = _tagged_span(rest, c"s")
    _require(rest, is_simple_worker_id(out.lease.worker_id))
    out.lease.ttl_us = _ttl(call, rest)


cdef inline void _read_kinds(Input* rest, KindFilter* kinds) noexcept:
    cdef size_t i
    kinds.count = 0
    if not _eat(rest, c"N"):
        kinds.count = _count(rest)
        kinds.count = _items(rest, kinds.count, kinds.count <= kMaxKinds)
    for i in range(kinds.count):
        _require(rest, _count(rest) == 2)
        kinds.patterns[i].text = _tagged_span(rest, c"s")
        kinds.patterns[i].is_exact = _flag(rest)
        _require(rest, is_simple_kind(kinds.patterns[i].text))


cdef inline void _read_finish(DirectCall* call, Request* out) noexcept:
    cdef Input* rest = &call.rest
    cdef Input terms
    cdef Bytes encoded
    cdef size_t fields
    cdef size_t total_bytes = 0
    cdef size_t i
    out.action, out.is_batch = FINISH_JOBS, True
    _read_tokens(rest, &out.updates)
    if not _eat(rest, c"N"):
        _require(rest, _batch_count(rest) == out.updates.size())
        for i in range(out.updates.size()):
            total_bytes += _read_result(call, out.updates.at(i))
    _require(rest, _eat_empty_list(rest))  # no failures
    _read_accept_late(rest, &out.updates)
    out.n = <size_t>_natural(rest)
    _require(rest, is_simple_count(<int64_t>out.n) and is_simple_batch_bytes(<int64_t>total_bytes))
    if out.n == 0:
        _require(rest, _eat(rest, c"N"))
        return
    encoded = _tagged_span(rest, c"b")
    terms.pos, terms.end = encoded.data, encoded.data + encoded.size
    fields = _count(&terms)
    _require(&terms, fields == 4 or fields == 5)
    out.scope = _scope(&terms)
    _read_lease(call, &terms, out)
    if fields == 5:
        _read_prefetch(&terms, &out.prefetch)
    _require(rest, _is_finished(&terms) and is_simple_count(<int64_t>(out.n + out.prefetch.n)))


cdef inline void _read_progress(DirectCall* call, JobUpdate* update) noexcept:
    cdef Input* rest = &call.rest
    _read_token(rest, update)
    update.command.operation = PROGRESS
    _read_fraction(rest, &update.command)
    _read_detail(rest, &update.command)
    update.command.ttl_us = _duration(call, rest)


cdef inline void _read_checkpoint(DirectCall* call, JobUpdate* update) noexcept:
    cdef Input* rest = &call.rest
    _read_token(rest, update)
    update.command.operation = CHECKPOINT
    update.command.continuation = _blob(call)
    _require(rest, is_simple_continuation(update.command.continuation))
    update.command.durable = _flag(rest)
    update.command.ttl_us = _duration(call, rest)


cdef inline void _read_transaction(DirectCall* call, Request* out) noexcept:
    """Read one that completes jobs, extends their leases or reports progress, and enqueues in at most one scope."""
    cdef Input* rest = &call.rest
    cdef JobGroup* group
    cdef size_t total_bytes = 0
    cdef size_t i
    out.updates.resize(_batch_count(rest))
    for i in range(out.updates.size()):
        total_bytes += _read_change(call, out.updates.at(i))
    if not _eat_empty_list(rest):
        _require(rest, _batch_count(rest) == 1 and _count(rest) == 2)
        out.is_batch = True
        total_bytes += _read_enqueue(call, out)
        group = out.groups.add()
        group.scope, group.first, group.count = out.scope, 0, out.jobs.size()
    if not _eat_empty_list(rest):
        out.puts.resize(_batch_count(rest))
    for i in range(out.puts.size()):
        total_bytes += _read_put(call, out.puts.at(i))
    _require(rest, is_simple_count(<int64_t>(out.updates.size() + out.jobs.size())))
    _require(rest, is_simple_batch_bytes(<int64_t>total_bytes))
    out.action = TRANSACT


cdef inline size_t _read_change(DirectCall* call, JobUpdate* update) noexcept:
    """Fill a zero-initialized update, and return the size of its result."""
    cdef Input* rest = &call.rest
    _require(rest, _count(rest) == 4)
    update.scope = _scope(rest)
    _require(rest, _eat(rest, c"b") and _number(rest, 4) == JOB_ID_BYTES)
    update.job_id = _take(rest, JOB_ID_BYTES).data
    _require(rest, _read_short_command(call, _tagged_span(rest, c"O"), &update.command))
    if update.command.operation == COMPLETE:
        return _read_result(call, update)
    _require(rest, _eat(rest, c"N"))
    return 0


cdef inline bint _read_short_command(const DirectCall* call, Bytes encoded, Command* out) noexcept:
    """Return whether `out` now holds the command. See `_command_fields` in telha_queue/shared/values.py."""
    cdef Input fields
    cdef int64_t operation
    cdef size_t count
    fields.pos, fields.end = encoded.data, encoded.data + encoded.size
    count = _count(&fields)
    _require(&fields, equal(_tagged_span(&fields, c"s"), text(b"Command")))
    operation = _natural(&fields)
    if operation != COMPLETE and operation != EXTEND and operation != RESET and operation != PROGRESS:
        return False
    out[0] = make_command(<Operation>operation)
    out.worker_id = _tagged_span(&fields, c"s")
    out.lease_generation = <uint64_t>_natural(&fields)
    out.ttl_us = _duration(call, &fields)
    _read_detail(&fields, out)
    _require(&fields, _tagged_span(&fields, c"b").size == 0)  # no continuation
    out.retryable = _flag(&fields)
    out.accept_late = _flag(&fields) and (operation == COMPLETE or operation == EXTEND)
    if count != SHORT_COMMAND_ITEMS:
        _require(&fields, count == PROGRESS_COMMAND_ITEMS and operation == PROGRESS)
        _require(&fields, _eat(&fields, c"N") and _natural(&fields) == CAUSE_ERROR)  # no delay or other cause
        _require(&fields, _eat(&fields, c"N") and _eat(&fields, c"N") and _eat(&fields, c"F"))  # nor the next three
        _read_fraction(&fields, out)
    return _is_finished(&fields) and is_simple_worker_id(out.worker_id)


cdef inline void _read_fraction(Input* rest, Command* out) noexcept:
    out.progress = _natural(rest)
    _require(rest, out.progress <= <int64_t>kProgressScale)


cdef inline void _read_detail(Input* rest, Command* out) noexcept:
    """Only a progress report may have one."""
    if not _eat(rest, c"N"):
        out.detail = _tagged_span(rest, c"s")
        _require(rest, out.operation == PROGRESS and is_simple_detail(out.detail))


cdef inline size_t _read_put(DirectCall* call, DataWrite* put) noexcept:
    """Return the size of the key and the value."""
    cdef Input* rest = &call.rest
    _require(rest, _count(rest) == 2)
    put.key = _tagged_span(rest, c"b")
    _require(rest, is_simple_data_key(put.key))
    put.value = nil() if _eat(rest, c"N") else _blob(call)
    return put.key.size + put.value.size


cdef inline void _read_prefetch(Input* rest, Prefetch* out) noexcept:
    _require(rest, _count(rest) == 3)
    out.n = <size_t>_natural(rest)
    out.remaining_bytes = _natural(rest)
    _require(rest, is_simple_count(<int64_t>out.n) and is_simple_max_bytes(out.remaining_bytes))
    _read_kinds(rest, &out.kinds)


cdef inline void _read_tokens(Input* rest, List[JobUpdate]* completions) noexcept:
    cdef size_t i
    completions.resize(_batch_count(rest))
    for i in range(completions.size()):
        _read_token(rest, completions.at(i))


cdef inline void _read_token(Input* rest, JobUpdate* completion) noexcept:
    """Fill a zero-initialized update."""
    _require(rest, _eat(rest, c"L"))
    if _number(rest, 1):
        completion.scope = _take(rest, SCOPE_BYTES).data
    completion.job_id = _take(rest, JOB_ID_BYTES).data
    completion.command = make_command(COMPLETE)
    completion.command.lease_generation = _number(rest, 8)
    completion.command.worker_id = _span(rest)
    _require(rest, is_simple_worker_id(completion.command.worker_id))


cdef inline void _read_accept_late(Input* rest, List[JobUpdate]* completions) noexcept:
    cdef size_t i
    if _flag(rest):
        for i in range(completions.size()):
            completions.at(i).command.accept_late = True


cdef inline size_t _read_result(DirectCall* call, JobUpdate* completion) noexcept:
    """Return the result's size."""
    cdef Bytes result
    if _eat(&call.rest, c"N"):
        return 0
    result = _blob(call)
    set_result(result, &completion.command)
    return result.size


cdef inline const char* _scope(Input* rest) noexcept:
    """Read None, or the key of a tenant's scope or of the system scope."""
    cdef const char* key
    if _eat(rest, c"N"):
        return NULL
    _require(rest, _eat(rest, c"b") and _number(rest, 4) == SCOPE_BYTES)
    key = _take(rest, SCOPE_BYTES).data
    _require(rest, key != NULL and (not _is_nil_uuid(key) or _is_nil_uuid(key + 16)))
    return key


cdef inline bint _is_nil_uuid(const char* uuid) noexcept:
    return get_be64(uuid) == 0 and get_be64(uuid + 8) == 0


# Values.


cdef inline size_t _batch_count(Input* rest) noexcept:
    cdef size_t count
    _require(rest, _eat_list(rest))
    count = _number(rest, 4)
    return _items(rest, count, is_simple_count(<int64_t>count))


cdef inline size_t _items(Input* rest, size_t count, bint fits) noexcept:
    """Require at least one item, and that all fit. If they do not, return 0."""
    _require(rest, count > 0 and fits)
    return count if fits else 0


cdef inline bint _eat_list(Input* rest) noexcept:
    return _eat(rest, c"[") or _eat(rest, c"(")


cdef inline bint _eat_empty_list(Input* rest) noexcept:
    cdef Input ahead = rest[0]
    if not _eat_list(&ahead) or _number(&ahead, 4) != 0:
        return False
    rest[0] = ahead
    return True


cdef inline size_t _count(Input* rest) noexcept:
    """Read the length of a tuple."""
    _require(rest, _eat(rest, c"("))
    return _number(rest, 4)


cdef inline int64_t _ttl(const DirectCall* call, Input* rest) noexcept:
    cdef int64_t ttl_us = _duration(call, rest)
    _require(rest, ttl_us > 0)
    return ttl_us


cdef inline int64_t _duration(const DirectCall* call, Input* rest) noexcept:
    cdef int64_t duration_us = _natural(rest)
    _require(rest, duration_us <= call.max_ttl_us)
    return duration_us


cdef inline Bytes _blob(DirectCall* call) noexcept:
    cdef Bytes blob = _tagged_span(&call.rest, c"b")
    _require(&call.rest, blob.size <= call.max_payload_bytes)
    return blob


cdef inline int64_t _natural(Input* rest) noexcept:
    """Read an integer that is not negative."""
    cdef int64_t number
    _require(rest, _eat(rest, c"i"))
    number = <int64_t>_number(rest, 8)
    _require(rest, number >= 0)
    return number


cdef inline bint _flag(Input* rest) noexcept:
    cdef bint is_set = _eat(rest, c"T")
    _require(rest, is_set or _eat(rest, c"F"))
    return is_set


cdef inline Bytes _tagged_span(Input* rest, char tag) noexcept:
    _require(rest, _eat(rest, tag))
    return _span(rest)


cdef inline Bytes _span(Input* rest) noexcept:
    return _take(rest, _number(rest, 4))


cdef inline uint64_t _number(Input* rest, size_t size) noexcept:
    cdef uint64_t number = 0
    if _take(rest, size).size == size:
        memcpy(&number, rest.pos - size, size)
    return number


cdef inline Bytes _take(Input* rest, size_t size) noexcept:
    cdef Bytes taken = nil()
    if size > <size_t>(rest.end - rest.pos):
        _require(rest, False)
    else:
        taken.data, taken.size = rest.pos, size
        rest.pos += size
    return taken


cdef inline bint _eat(Input* rest, char tag) noexcept:
    """Consume the next byte if it is `tag`."""
    if rest.pos == rest.end or rest.pos[0] != tag:
        return False
    rest.pos += 1
    return True


cdef inline void _require(Input* rest, bint condition) noexcept:
    """Decline the request unless `condition` holds."""
    if not condition:
        rest.pos = rest.end = NULL


cdef inline bint _is_finished(const Input* rest) noexcept:
    return rest.pos != NULL and rest.pos == rest.end
