# cython: freethreading_compatible=True
"""What the task layer does for every job: keep its state, count it and bind its arguments. Does not link RocksDB.

Nothing here decides what happens to a job: errors, timeouts, lanes and shutdown are handled in telha_queue/worker/.
"""

cimport cython
from libc.stdint cimport int64_t, uint64_t
from libc.string cimport memcpy
from libcpp.vector cimport vector

from record.keys cimport JOB_ID_BYTES, KEY_BYTES, SCOPE_BYTES
from record.record cimport RecordView, is_nil
from telha_queue._internal._codec cimport JobRecord

cdef extern from "cache/clock.hpp" nogil:
    int64_t monotonic_ns "telha::monotonic_clock_ns"() noexcept


cpdef enum Phase:  # described in _worker.pyi
    LEASED = 0
    STARTING = 1
    RUNNING = 2
    FINISHING = 3


cpdef enum Ending:  # described in _worker.pyi
    OPEN = 0
    RELEASING = 1
    WRITTEN = 2
    DEFERRED = 3
    RELEASED = 4
    COMPLETED = 5


cdef class JobBase:
    """The attributes of `telha_queue.worker.Job`. Those that few handlers use are None until then."""

    cdef public JobRecord record
    """The job's record at the time of the lease."""
    cdef readonly Ending _ending
    cdef readonly JobRecord _ending_record
    cdef public object _release_done
    cdef public object _completion
    cdef public object _queue
    cdef public object _task
    cdef public object _lost
    cdef public object _resources
    cdef public object _workflow
    cdef public object _output
    cdef public int64_t _confirmed_us
    cdef public int64_t _earlier_failures

    def __init__(self, JobRecord record not None, queue=None, task=None):
        self.record, self._queue, self._task = record, queue, task

    def _advance_ending(self, int ending, JobRecord record=None):
        with cython.critical_section(self):
            if ending >= self._ending:
                if record is not None:  # first, for a thread that reads the two without a lock
                    self._ending_record = record
                self._ending = <Ending>ending

    @property
    def is_completed(self):
        """True after `completing` has committed. The handler's return value or exception then has no effect."""
        return self._ending == Ending.COMPLETED

    @is_completed.setter
    def is_completed(self, bint is_completed):
        if is_completed:
            self._advance_ending(Ending.COMPLETED)
        elif self._ending == Ending.COMPLETED:  # the only step back, which the worker never takes
            self._ending = Ending.OPEN if self._ending_record is None else Ending.WRITTEN

    @property
    def _has_written_outcome(self):
        return self._ending >= Ending.WRITTEN

    @property
    def _has_committed(self):
        return has_committed(self)


cdef inline bint has_committed(JobBase job) noexcept:
    return job._ending > Ending.WRITTEN


cdef class RunningJobBase(JobBase):
    """The attributes of `RunningJob`, which are described in _worker.pyi."""

    cdef public object held
    cdef public object share
    cdef public object timeouts
    cdef public object kill_process
    cdef public object write_result
    cdef public object _progress
    cdef readonly object outcome
    cdef readonly Phase phase
    cdef readonly int64_t started_ns
    cdef public size_t thread_id
    cdef public double progressed_at
    cdef public double checked_at
    cdef public bint has_outcome
    cdef public bint has_progress
    cdef public bint is_cancelled
    cdef public bint is_hung
    cdef public bint is_interrupted
    cdef Py_ssize_t _result_bytes
    cdef int64_t _run_ns
    cdef int64_t _wait_us  # from enqueue to lease on the first attempt; -1 on retries

    @classmethod
    def of_leases(cls, queue, records, holds, dict tasks not None, share, int64_t now_us):
        cdef RunningJobBase job
        cdef JobRecord record
        cdef const RecordView* view
        cdef list jobs = []
        for record, held in zip(records, holds, strict=True):
            job = <RunningJobBase?>cls.__new__(cls)
            job._task = tasks[(<object>record).kind]
            job.record, job._queue, job.held, job.share = record, queue, held, share
            view = record.view()
            job._wait_us = max(now_us - <int64_t>view.created_at, 0) if view.attempts == 0 else -1
            jobs.append(job)
        return jobs

    @property
    def task(self):
        return self._task

    def advance(self, int phase):  # `cpdef` would look for an override in each call from C
        self._advance(<Phase>phase)

    cdef inline void _advance(self, Phase phase) noexcept:
        if phase > self.phase:
            self.phase = phase

    def start_clock(self):
        self.started_ns = monotonic_ns()

    def start_if_plain(self, frozenset plain_tasks not None):
        if self.has_outcome or self._task not in plain_tasks or self.held.over is not None:
            return False
        if self.record is None or not is_nil(self.record.view().headers):
            return False
        self.started_ns = monotonic_ns()
        self._advance(Phase.RUNNING)
        return True

    def running_secs(self):
        """Return the time since the start. On Windows, `time.monotonic` may read another clock."""
        return <double>(monotonic_ns() - self.started_ns) / 1e9

    cpdef bint claim_outcome(self):
        with cython.critical_section(self):
            had_outcome, self.has_outcome = self.has_outcome, True
        return not had_outcome

    cpdef set_outcome(self, outcome):
        if self.outcome is None and self.started_ns:
            self._run_ns = monotonic_ns() - self.started_ns
        self.outcome = outcome

    def finish_if_plain(self, done, Py_ssize_t max_result_bytes):
        self._advance(Phase.FINISHING)
        if (result := done.result) is not None:
            self._result_bytes = len(result)
            if self._result_bytes > max_result_bytes or has_committed(self) or self._lost:
                return False
        if self.has_progress or not self.claim_outcome():
            return False
        self.set_outcome(done)
        return True


def has_crashes(records):
    for record in records:
        if (<JobRecord?>record).view().crashes:
            return True
    return False


def longest_run_secs(jobs):
    cdef int64_t longest_ns = 0
    for job in jobs:
        longest_ns = max(longest_ns, (<RunningJobBase?>job)._run_ns)
    return <double>longest_ns / 1e9


cdef struct PackedLease:  # `_LEASE` in worker/leasing/lock_file.py
    char[SCOPE_BYTES] scope
    char[JOB_ID_BYTES] job_id
    uint64_t generation
    uint64_t padding


def pack_leases(jobs):
    cdef vector[PackedLease] leases
    cdef PackedLease lease
    cdef JobRecord record
    cdef const char* key
    lease.padding = 0
    for job in jobs:
        record = <JobRecord?><object>(<RunningJobBase?>job).record
        key = record._row.key()
        memcpy(lease.scope, key, SCOPE_BYTES)
        memcpy(lease.job_id, key + <int>KEY_BYTES - <int>JOB_ID_BYTES, JOB_ID_BYTES)
        lease.generation = record.view().lease_generation
        leases.push_back(lease)
    return (<const char*>leases.data())[: leases.size() * sizeof(PackedLease)]


def result_bytes(jobs):
    cdef Py_ssize_t total = 0
    for job in jobs:
        total += (<RunningJobBase?>job)._result_bytes
    return total


def split_completions(jobs, done_type):
    cdef RunningJobBase job
    cdef list done = [], records = [], results = [], others = []
    for item in jobs:
        job = <RunningJobBase?>item
        if has_committed(job):
            continue
        if type(job.outcome) is done_type:
            done.append(job)
            records.append(job.record)
            results.append(job.outcome.result)
        else:
            others.append(job)
    return done, records, results, others


def set_write_results(jobs, results):
    for job, result in zip(jobs, results, strict=True):
        (<RunningJobBase?>job).write_result = result


def split_stored(jobs):
    cdef list stored = [], others = []
    for job in jobs:
        if type((<RunningJobBase?>job).write_result) is JobRecord:
            stored.append(job)
        else:
            others.append(job)
    return stored, others


@cython.final
cdef class Histogram:
    """A histogram of durations. Buckets are not cumulative, and the last holds those above every bound."""

    cdef vector[double] _bounds_secs
    cdef vector[int64_t] _buckets
    cdef public int64_t count
    cdef public double sum_secs

    def __cinit__(self, bounds_secs):
        self._bounds_secs = bounds_secs
        self._buckets.resize(self._bounds_secs.size() + 1)

    @property
    def buckets(self):
        return self._buckets

    def add_buckets(self, counts):
        for i, count in zip(range(self._buckets.size()), counts, strict=True):
            self._buckets[i] += count

    cdef void add(self, double secs) noexcept:
        cdef size_t i = 0
        while i < self._bounds_secs.size() and self._bounds_secs[i] < secs:
            i += 1
        self._buckets[i] += 1
        self.count += 1
        self.sum_secs += secs


def count_jobs(jobs, dict counters_by_kind not None, done_type):
    cdef RunningJobBase job
    cdef list others = []
    task = counters = None
    for item in jobs:
        job = <RunningJobBase?>item
        if counters is None or job._task is not task:
            task = job._task
            counters = counters_by_kind[task.kind]
            endings, run, wait = counters.endings, <Histogram?>counters.run, <Histogram?>counters.wait
        if job.started_ns:
            run.add(<double>job._run_ns / 1e9)
        if job._wait_us >= 0:
            wait.add(<double>job._wait_us / 1e6)
        if type(job.outcome) is done_type and type(job.write_result) is JobRecord:
            endings["completed"] += 1
        else:
            others.append(job)
    return others


@cython.final
cdef class Binder:
    """Matches arguments to a signature that has no variadic or positional-only parameter."""

    cdef object _signature
    cdef tuple _names
    cdef frozenset _required
    cdef Py_ssize_t _max_positional

    def __cinit__(self, signature):
        parameters = signature.parameters.values()
        self._signature = signature
        self._names = tuple(signature.parameters)
        self._required = frozenset([each.name for each in parameters if each.default is each.empty])
        self._max_positional = sum([each.kind is not each.KEYWORD_ONLY for each in parameters])

    def __reduce__(self):
        return Binder, (self._signature,)

    def bind(self, tuple args not None, dict kwargs not None):
        cdef dict arguments = {}
        cdef Py_ssize_t i
        if len(args) <= self._max_positional:
            for i, name in enumerate(self._names):
                if i < len(args):
                    arguments[name] = args[i]
                elif name in kwargs:
                    arguments[name] = kwargs[name]
                elif name in self._required:
                    break
            else:
                if len(arguments) == len(args) + len(kwargs):
                    return arguments
        return self._signature.bind(*args, **kwargs).arguments  # raises TypeError with Python's own text

    def check(self, arguments):
        cdef Py_ssize_t found = 0
        if type(arguments) is dict:
            for name in self._names:
                if name in <dict>arguments:
                    found += 1
                elif name in self._required:
                    break
            else:
                if found == len(<dict>arguments):
                    return
        self._signature.bind(**arguments)
