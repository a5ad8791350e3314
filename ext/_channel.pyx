# cython: freethreading_compatible=True
"""Frames and values of the shared-mode protocol, and the client end of its socket. Does not link RocksDB.

docs/internals/shared-protocol.md specifies the format. Input is untrusted, so every length is checked against the
remaining bytes. telha_queue/shared/values.py converts the types that have no tag of their own.
"""

cimport cython
from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_FromStringAndSize, PyBytes_GET_SIZE
from cpython.exc cimport PyErr_CheckSignals
from cpython.long cimport PyLong_AsLongLongAndOverflow
from cpython.ref cimport Py_INCREF
from cpython.tuple cimport PyTuple_New, PyTuple_SET_ITEM
from cpython.unicode cimport PyUnicode_DecodeUTF8
from libc.errno cimport EAGAIN, EBADF, EINTR, EPIPE, errno
from libc.stdint cimport INT32_MAX, SIZE_MAX, UINT32_MAX, int64_t, uint32_t, uint64_t, uint8_t
from libc.string cimport memcmp, memcpy
from libcpp.atomic cimport atomic
from libcpp.string cimport string

from python.packed cimport Input, decode_cached, is_plain, put_record, put_u32, read_bytes, read_record, read_u32
from python.reply_area cimport AREA_BYTES, AreaReader
from python.sockets cimport (
    MSG_DONTWAIT, MSG_PEEK, POLLIN, POLLOUT, begin_spin, file_id, keeps_spinning, poll, pollfd, recv, send_some,
)
from python.values cimport checked_utf8
from record.keys cimport JOB_ID_BYTES, SCOPE_BYTES
from record.record cimport Bytes, RecordView, is_nil
from telha_queue._internal._codec cimport JobRecord
from telha_queue._internal._facade cimport LeaseToken, NewJob

from os import strerror

from telha_queue.engines.long_filter import LongFilter
from telha_queue.errors import PayloadTooLarge
from telha_queue.shared.values import from_fields, to_fields

cdef extern from *:
    bint PyUnicode_IS_COMPACT_ASCII(object text) noexcept
    void* PyUnicode_DATA(object text) noexcept

cdef enum:
    MAX_DEPTH = 16
    MAX_REQUEST_VALUES = 250_000  # bounds the memory of a decoded request; the largest transaction has under 100,000
    FIRST_READ_BYTES = 4096
    MAX_SPARE_BYTES = 8 << 20
    TOKEN_HEAD_BYTES = 2 + SCOPE_BYTES + JOB_ID_BYTES + 8 + 4  # all but the worker id


@cython.final
cdef class Channel:
    """The client end of a connection to the owner. For one thread at a time.

    When the socket has made no progress for `poll_ms`, a call runs `wait(descriptor, is_writing)` and continues, or
    raises TimeoutError if `wait` is None. Another thread can end a call by shutting down `sock`.
    """

    def __init__(self, sock, wait=None):
        timeout_secs = sock.gettimeout()
        self.sock = sock
        self._fileno = sock.fileno
        self._file = file_id(sock.fileno())
        self.wait = wait
        self.poll_ms = -1 if timeout_secs is None else int(min(1000 * timeout_secs, INT32_MAX))
        self.max_request_bytes = MAX_REQUEST_BYTES
        self.is_usable = True

    cpdef call(self, str method, tuple args, tuple call_id=None):
        """Run a method in the owner and return its result or raise its error. Raises ConnectionError if broken."""
        _prepare_request(self, (method, args, call_id))
        return _finish_call(self)

    def begin(self, str method, tuple args, tuple call_id):
        """Start a call without blocking, and return whether the whole request was sent. `finish` must follow."""
        cdef Py_ssize_t count = 0
        cdef int descriptor = self._fileno()
        _prepare_request(self, (method, args, call_id))
        if file_id(descriptor) == self._file:
            count = send_some(descriptor, self._request.data(), self._request.size())
        if count > 0:  # an error recurs in `finish`
            self._request.erase(0, <size_t>count)
        return self._request.empty()

    def has_result(self):
        """Return whether `finish` would return at once. False for an error, and for a reply of more than 8 KiB."""
        cdef char[8192] reply
        cdef Py_ssize_t count = recv(self._fileno(), reply, sizeof(reply), MSG_DONTWAIT | MSG_PEEK)
        if count < HEADER_BYTES + 6 or <size_t>count != frame_bytes(reply, <size_t>count):
            return False
        return memcmp(&reply[<size_t>HEADER_BYTES], b"(\2\0\0\0T", 6) == 0  # a pair that starts with True

    def finish(self):
        """Complete the call that `begin` has started, as `call` would."""
        return _finish_call(self)

    cpdef receive(self):
        """Read one reply, such as the greeting, and return its result or raise its error."""
        cdef size_t size
        self.is_usable = False
        size = self._read_frame()
        try:
            is_ok, result = _decode(self._reply.data() + HEADER_BYTES, size - HEADER_BYTES, self.source, &self._area)
        except (TypeError, ValueError) as error:
            raise ConnectionError(f"the owner sent a malformed reply: {error}") from None
        if self._reply.size() > READ_BYTES:
            _release(&self._reply)
        self.is_usable = True
        if is_ok:
            return result
        raise result

    def fileno(self):
        """Return the socket's descriptor, or -1 if it is closed."""
        return self._fileno()

    def close(self):
        """Close the socket."""
        self.is_usable = False
        self.sock.close()

    cdef int _descriptor(self) except -1:
        """Not cached: a signal handler or `wait` may close the socket, and its number may then be reused."""
        cdef int descriptor = self._fileno()
        if descriptor < 0:
            raise ConnectionError("the connection is closed")
        return descriptor

    cdef int _verified_descriptor(self, int error) except -1:
        """For a transfer. The application may have closed the descriptor and opened a file with its number."""
        cdef int descriptor = self._descriptor()
        if not file_id(descriptor) == self._file:
            self.sock.detach()
            raise ConnectionError(error, "this process has closed the connection's descriptor")
        return descriptor

    cdef int _send(self) except -1:
        cdef size_t sent = 0
        cdef Py_ssize_t count
        cdef int descriptor
        while True:
            descriptor = self._verified_descriptor(EPIPE)  # which tells the pool that the call has not run
            count = send_some(descriptor, self._request.data() + sent, self._request.size() - sent)
            sent += _transferred(count)
            if sent == self._request.size():
                return 0
            self._wait_for(POLLOUT)

    cdef size_t _read_frame(self) except 0:
        cdef size_t size = 0
        cdef size_t expected = SIZE_MAX
        cdef Py_ssize_t count
        while size < expected:
            if size == self._reply.size():
                self._reply.resize(size + _grow_for_reply(&self._reply, expected))
            # A blocking recv would also be woken, in vain, when the owner reads the request.
            self._wait_for(POLLIN)
            descriptor = self._verified_descriptor(EBADF)
            count = self._area.receive_some(descriptor, &self._reply[size], self._reply.size() - size)
            size += _transferred(count)
            expected = frame_bytes(self._reply.data(), size)
        return size

    cdef int _wait_for(self, short events) except -1:
        cdef pollfd request
        cdef int timeout_ms, ready, error
        request.events = events
        if self.poll_ms != 0 and begin_spin(&self._spin):
            request.fd = self._descriptor()
            with nogil:
                ready = poll(&request, 1, 0)
                while keeps_spinning(&self._spin, ready != 0):
                    ready = poll(&request, 1, 0)
            if ready > 0:
                return 0
        while True:
            PyErr_CheckSignals()
            request.fd, timeout_ms = self._descriptor(), self.poll_ms
            with nogil:
                ready = poll(&request, 1, timeout_ms)
                error = errno
            if ready > 0:
                return 0
            if ready < 0:
                if error != EINTR:
                    raise ConnectionError(error, strerror(error))
            elif self.wait is None:
                raise TimeoutError(f"the owner did not respond within {timeout_ms} ms")
            else:
                self.wait(self._verified_descriptor(EBADF), events == POLLOUT)


cdef size_t _grow_for_reply(string* buffer, size_t expected) except 0:
    """Return how many more bytes to read into a full buffer. A frame's stated size is trusted only within limits."""
    cdef size_t more = FIRST_READ_BYTES
    if expected != SIZE_MAX:
        more = min(expected - buffer.size(), max(buffer.size(), <size_t>MAX_SPARE_BYTES))
    _borrow_spare(buffer, more)
    return more


cdef inline size_t _transferred(Py_ssize_t count) except? 0:
    if count > 0:
        return <size_t>count
    if count == -EAGAIN:
        return 0
    raise ConnectionError(-count, strerror(-count)) if count else ConnectionError("the owner closed the connection")


cdef int _prepare_request(Channel channel, tuple request) except -1:
    cdef size_t limit_bytes = min(channel.max_request_bytes, <size_t>MAX_REQUEST_BYTES)
    if not channel.is_usable:
        raise ConnectionError("the connection is closed, or an earlier call did not finish")
    try:
        write_frame(&channel._request, request)
        if channel._request.size() > limit_bytes:
            raise PayloadTooLarge("the request", size_bytes=channel._request.size(), limit_bytes=limit_bytes)
    except BaseException:
        _release(&channel._request)
        raise
    channel.is_usable = False
    return 0


cdef object _finish_call(Channel channel):
    try:
        if not channel._request.empty():
            channel._send()
    finally:
        _release(&channel._request)
    return channel.receive()


def encode(value):
    """Encode a value, without a frame header. Raises TypeError for an unsupported type."""
    cdef string out
    _put(&out, value, 0)
    return PyBytes_FromStringAndSize(out.data(), <Py_ssize_t>out.size())


def decode(bytes data not None, source=None):
    """Reverse `encode`, with the checks that apply to a request. Raises ValueError, TypeError or CorruptRecord."""
    return _decode(PyBytes_AS_STRING(data), <size_t>PyBytes_GET_SIZE(data), source, NULL)


def unloaded_payloads(list jobs not None, uint64_t max_bytes):
    """Return the first jobs whose payloads are stored separately and fit in `max_bytes`, and their ids."""
    cdef JobRecord job
    cdef const RecordView* view
    cdef list unloaded = [], job_ids = []
    for item in jobs:
        job = <JobRecord?>item
        view = job.view()
        if is_nil(view.payload):
            if view.payload_bytes > max_bytes:
                break
            max_bytes -= view.payload_bytes
            unloaded.append(job)
            job_ids.append(view.job_id.data[:JOB_ID_BYTES])
    return unloaded, job_ids


def set_payload(JobRecord job not None, bytes payload not None):
    """Give a record its separately stored payload."""
    with cython.critical_section(job):
        job._payload = payload


# Frames.


cdef size_t frame_bytes(const char* data, size_t size) noexcept:
    """Return the size of the frame at `data`, including its header, or SIZE_MAX if the header is incomplete."""
    cdef uint32_t body_bytes
    if size < HEADER_BYTES:
        return SIZE_MAX
    memcpy(&body_bytes, data, HEADER_BYTES)
    return <size_t>body_bytes + HEADER_BYTES


cdef int write_frame(string* out, value) except -1:
    """Replace the contents of `out` with the frame for a value."""
    out.clear()
    return _put_sized(out, value, 0)


cdef str read_method(const char* frame, size_t size, Bytes* name, Input* rest):
    """Return the method of a complete, untrusted request. `name` gets its bytes, and `rest` those that follow."""
    rest.pos, rest.end = frame + HEADER_BYTES, frame + size
    if memcmp(read_bytes(rest, 6), b"(\3\0\0\0s", 6) != 0:
        raise ValueError("a request must be a tuple of three values that starts with a str")
    name.size = read_u32(rest)
    name.data = read_bytes(rest, name.size)
    return PyUnicode_DecodeUTF8(name.data, <Py_ssize_t>name.size, "surrogatepass")


cdef object read_request(const char* frame, size_t size):
    """Decode a complete, untrusted frame."""
    return _decode(frame + HEADER_BYTES, size - HEADER_BYTES, None, NULL)


cdef void recycle(string* buffer, size_t kept_bytes) noexcept:
    """Empty a buffer, and free its memory if that exceeds `kept_bytes`."""
    cdef string empty
    buffer.clear()
    if buffer.capacity() > kept_bytes:
        buffer.swap(empty)


# A client keeps one large buffer for all its connections. The allocator would return it to the system after each
# frame, and faulting its pages in again costs more than the transfer. A thread that finds it in use does not wait.

cdef string* _spare = new string()  # never destroyed, because daemon threads may outlive static destructors
cdef atomic[bint] _is_spare_busy


cdef inline void _borrow_spare(string* buffer, size_t more) noexcept:
    """Move a buffer's contents to the spare one, if only that has room for `more` bytes."""
    cdef size_t needed = buffer.size() + more
    if needed <= max(buffer.capacity(), <size_t>READ_BYTES) or _is_spare_busy.exchange(True):
        return
    if _spare.capacity() >= needed:
        _spare.assign(buffer[0])
        _spare.swap(buffer[0])
    _is_spare_busy.store(False)


cdef inline void _release(string* buffer) noexcept:
    """Empty a client's buffer. A large one becomes the spare, or is freed."""
    if READ_BYTES < buffer.capacity() <= MAX_SPARE_BYTES and not _is_spare_busy.exchange(True):
        if buffer.capacity() > _spare.capacity():
            _spare.swap(buffer[0])
        _is_spare_busy.store(False)
    recycle(buffer, READ_BYTES)


# Encoding.


cdef int _put(string* out, value, int depth) except -1:
    cdef int64_t number
    cdef int overflow = 0
    if depth > MAX_DEPTH:
        raise ValueError(f"values are nested more than {MAX_DEPTH} levels deep")
    if value is None or value is True or value is False:
        out.push_back(c"N" if value is None else c"T" if value is True else c"F")
    elif type(value) is int:
        number = PyLong_AsLongLongAndOverflow(value, &overflow)
        _put_head(out, c"u" if overflow else c"i", <uint64_t>value if overflow else <uint64_t>number, 8)
    elif type(value) is bytes:
        _put_head(out, c"b", <uint64_t>PyBytes_GET_SIZE(value), 4)
        _put_blob(out, <bytes>value)
    elif type(value) is str:
        _put_text(out, c"s", <str>value)
    elif type(value) is tuple:
        _put_head(out, c"(", len(<tuple>value), 4)
        for item in <tuple>value:
            _put(out, item, depth + 1)
    elif type(value) is LeaseToken:
        _put_token(out, <LeaseToken>value)
    elif type(value) is NewJob and is_plain(<NewJob>value):
        _put_plain_job(out, <NewJob>value)
    else:
        _put_other(out, value, depth)
    return 0


cdef int _put_other(string* out, value, int depth) except -1:
    cdef double real
    cls = type(value)
    if cls is list:
        _put_head(out, c"[", len(<list>value), 4)
        for item in <list>value:
            _put(out, item, depth + 1)
    elif cls is JobRecord:
        out.push_back(c"R")
        put_record(out, <JobRecord>value)
    elif cls is float:
        real = value
        out.push_back(c"d")
        out.append(<const char*>&real, sizeof(real))
    elif cls is dict:
        _put_head(out, c"{", len(value), 4)
        for key, item in (<dict>value).items():
            _put(out, key, depth + 1)
            _put(out, item, depth + 1)
    elif cls is LongFilter:
        _put(out, value.compressed, depth)
    else:
        out.push_back(c"O")
        _put_sized(out, to_fields(value), depth + 1)
    return 0


cdef int _put_sized(string* out, value, int depth) except -1:
    cdef size_t start = out.size()
    cdef uint32_t size = 0
    put_u32(out, size)
    _put(out, value, depth)
    if out.size() > UINT32_MAX:
        raise PayloadTooLarge("the message", size_bytes=out.size(), limit_bytes=UINT32_MAX)
    size = <uint32_t>(out.size() - start - sizeof(size))
    memcpy(&out[0][start], &size, sizeof(size))
    return 0


cdef inline int _put_head(string* out, char first, uint64_t number, size_t number_bytes) except -1:
    """Append a byte, such as a tag, and a number. One append of both is faster than two."""
    cdef char[9] head
    head[0] = first
    memcpy(head + 1, &number, sizeof(number))
    out.append(head, 1 + number_bytes)
    return 0


cdef inline int _put_blob(string* out, bytes blob) except -1:
    _borrow_spare(out, <size_t>PyBytes_GET_SIZE(blob))
    out.append(PyBytes_AS_STRING(blob), <size_t>PyBytes_GET_SIZE(blob))
    return 0


cdef int _put_text(string* out, char first, str text) except -1:
    """Append a byte and a span."""
    if PyUnicode_IS_COMPACT_ASCII(text):
        _put_head(out, first, len(text), 4)
        out.append(<const char*>PyUnicode_DATA(text), <size_t>len(text))
    else:
        encoded = text.encode("utf-8", "surrogatepass")  # a path may contain surrogates
        _put_head(out, first, <uint64_t>PyBytes_GET_SIZE(encoded), 4)
        out.append(PyBytes_AS_STRING(encoded), <size_t>PyBytes_GET_SIZE(encoded))
    return 0


cdef int _put_token(string* out, LeaseToken token) except -1:
    cdef char[TOKEN_HEAD_BYTES] head
    cdef char* pos = head + 2
    cdef uint32_t worker_bytes = <uint32_t>token.worker.size
    if token.id_bytes == NULL:
        raise TypeError("LeaseToken is not initialized")
    head[0], head[1] = c"L", <char>(token.scope_key != NULL)
    if token.scope_key != NULL:
        memcpy(pos, token.scope_key, SCOPE_BYTES)
        pos += <size_t>SCOPE_BYTES
    memcpy(pos, token.id_bytes, JOB_ID_BYTES)
    pos += <size_t>JOB_ID_BYTES
    memcpy(pos, &token.lease_generation, 8)
    memcpy(pos + 8, &worker_bytes, 4)
    out.append(head, <size_t>(pos + 12 - <char*>head))
    out.append(token.worker.data, token.worker.size)
    return 0


cdef int _put_plain_job(string* out, NewJob job) except -1:
    cdef char tag = c"C" if job.cost != 1 else c"J" if job.group is None else c"G"
    out.push_back(tag)
    _put_text(out, <char>job.priority, job.kind)
    put_u32(out, <uint32_t>PyBytes_GET_SIZE(job.payload))
    _put_blob(out, job.payload)
    _put(out, job.idempotency_key, 0)
    if tag != c"J":
        _put(out, job.group, 0)
    if tag == c"C":
        out.append(<const char*>&job.cost, sizeof(job.cost))
    return 0


# Decoding.


cdef object _decode(const char* data, size_t size, source, AreaReader* area):
    """Decode a reply, which is trusted, with the area of its connection, or a request with NULL."""
    cdef _Reader reader = _Reader.__new__(_Reader)
    reader.rest.pos, reader.rest.end = data, data + size
    reader.source = source
    reader.area = area
    reader.values_left = size if area != NULL else <size_t>MAX_REQUEST_VALUES
    value = reader.value(0)
    if reader.rest.pos != reader.rest.end:
        raise ValueError("unexpected bytes follow the value")
    return value


@cython.final
@cython.internal
@cython.no_gc
cdef class _Reader:
    cdef Input rest
    cdef Input last_name_bytes
    cdef str last_name
    cdef object source
    cdef AreaReader* area
    cdef size_t area_offset
    cdef size_t values_left

    cdef object value(self, int depth):
        cdef char tag = read_bytes(&self.rest, 1)[0]
        cdef uint32_t size
        cdef double real
        cdef const char* start
        if depth > MAX_DEPTH:
            raise ValueError(f"values are nested more than {MAX_DEPTH} levels deep")
        if tag == c"N":
            return None
        if tag == c"T" or tag == c"F":
            return tag == c"T"
        if tag == c"i":
            return <int64_t>self.u64()
        if tag == c"u":
            return self.u64()
        if tag == c"d":
            memcpy(&real, read_bytes(&self.rest, sizeof(real)), sizeof(real))
            return real
        if tag == c"R":
            return read_record(&self.rest, self.source, self.area != NULL)
        if tag == c"L":
            return self.token()
        if tag == c"J" or tag == c"G" or tag == c"C":
            return self.plain_job(depth, tag)
        size = read_u32(&self.rest)
        if tag == c"b":
            return self.take(size)
        if tag == c"m" and self.area != NULL:
            return self.take_from_area(size)
        if tag == c"s":
            return PyUnicode_DecodeUTF8(read_bytes(&self.rest, size), size, "surrogatepass")
        if tag == c"(":
            return self.values(size, depth)
        if tag == c"[":
            return list(self.values(size, depth))
        if tag == c"{":
            items = self.values(2 * <size_t>size, depth)
            return dict(zip(items[::2], items[1::2]))
        if tag == c"O":
            start = self.rest.pos
            fields = self.value(depth + 1)
            if type(fields) is not tuple or self.rest.pos - start != <Py_ssize_t>size:
                raise ValueError("an object must be a tuple of the stated size")
            return from_fields(*fields)
        raise ValueError(f"unknown tag {<uint8_t>tag}")

    cdef tuple values(self, size_t count, int depth):
        cdef Py_ssize_t i
        if count > self.values_left:
            raise ValueError("too many values")
        self.values_left -= count
        items = PyTuple_New(<Py_ssize_t>count)
        for i in range(<Py_ssize_t>count):
            item = self.value(depth + 1)
            Py_INCREF(item)
            PyTuple_SET_ITEM(items, i, item)
        return items

    cdef uint64_t u64(self) except? 0:
        cdef uint64_t number
        memcpy(&number, read_bytes(&self.rest, sizeof(number)), sizeof(number))
        return number

    cdef bytes take(self, uint32_t size):
        return PyBytes_FromStringAndSize(read_bytes(&self.rest, size), size)

    cdef bytes take_from_area(self, uint32_t size):
        """Return None if this process has not mapped the area."""
        cdef const char* memory = self.area.data()
        if size > AREA_BYTES - self.area_offset:
            raise ValueError("a value ends beyond the area")
        self.area_offset += size
        return None if memory == NULL else PyBytes_FromStringAndSize(memory + self.area_offset - size, size)

    cdef str name(self):
        cdef uint32_t size = read_u32(&self.rest)
        self.last_name = decode_cached(read_bytes(&self.rest, size), size, &self.last_name_bytes, self.last_name)
        return self.last_name

    cdef LeaseToken token(self):
        cdef LeaseToken token = LeaseToken.__new__(LeaseToken)
        if read_bytes(&self.rest, 1)[0]:
            token._scope = self.take(SCOPE_BYTES)
            token.scope_key = PyBytes_AS_STRING(token._scope)
        token._job_id = self.take(JOB_ID_BYTES)
        token.id_bytes = PyBytes_AS_STRING(token._job_id)
        token.lease_generation = self.u64()
        token._worker_id = self.name()
        token.worker = checked_utf8("worker_id", token._worker_id)
        return token

    cdef NewJob plain_job(self, int depth, char tag):
        cdef NewJob job = NewJob.__new__(NewJob)
        job.not_before_us = job.attempt_limit = job.expires_at_us = -1
        job.priority = <uint8_t>read_bytes(&self.rest, 1)[0]
        job.kind = self.name()
        job.payload = self.take(read_u32(&self.rest))
        job.idempotency_key = self.value(depth + 1)
        if tag != c"J":
            job.group = self.value(depth + 1)
        job.cost = <int64_t>self.u64() if tag == c"C" else 1
        return job
