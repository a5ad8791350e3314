"""The Celery result backend."""

from __future__ import annotations

import json
import math
import threading
import time
import weakref
from collections import UserList, deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import wraps
from importlib import import_module
from inspect import currentframe
from itertools import islice
from traceback import walk_stack
from typing import Any

from celery import exceptions, group, maybe_signature, states
from celery.app.task import Context
from celery.backends.base import KeyValueStoreBackend
from celery.result import AsyncResult, GroupResult, ResultSet, allow_join_result, result_from_tuple
from kombu.exceptions import EncodeError
from kombu.utils.compat import detect_environment
from kombu.utils.encoding import ensure_bytes
from kombu.utils.functional import fxrange
from vine import barrier  # type: ignore[import-untyped]

from telha_queue.contrib.celery.chords import KEEP_SECS, Chord, Contents
from telha_queue.contrib.celery.leases import log
from telha_queue.contrib.celery.location import DEFAULT_PATIENCE_SECS, Location
from telha_queue.contrib.celery.outages import Caller, attempt, persist
from telha_queue.contrib.celery.store import ExpiringStore
from telha_queue.errors import PayloadTooLarge, StorageError, StoreClosed, TooBusy

import_module("telha_queue.contrib.celery.transport")  # so that each forked publisher does not import it

Meta = dict[str, Any]

_MIN_POLL_SECS = 0.001
_MAX_POLL_SECS = 0.1
_MAX_RETRY_SECS = 86_400
_MAX_RETRIES = 100_000
_BATCH_RESULTS = 100
_POLL_SECS = 0.1


class Backend(KeyValueStoreBackend):
    """Stores results as application data. It works with any broker."""

    supports_autoexpire = True
    supports_failure_expires = True
    supports_native_join = True
    supports_result_compression = True

    def __init__(self, app: Any = None, url: str | None = None, **kwargs: Any) -> None:
        super().__init__(app=app, url=url, **kwargs)
        self._location = Location.parse(url)
        self._location.preload()
        options = app.conf.result_backend_transport_options
        policy = options.get("retry_policy")
        policy_secs = _retry_secs({**self.retry_policy, **policy}) if policy else DEFAULT_PATIENCE_SECS
        self._patience_secs = options.get("patience_secs", policy_secs)
        forbids_retries = app.conf.value_set_for("result_backend_always_retry") and not self.always_retry
        self._call: Caller = attempt if forbids_retries or self.max_retries != math.inf else persist
        self._is_chord_ordered = options.get("result_chord_ordered", True)
        self.callbacks = Callbacks()
        self._stores: dict[str, ExpiringStore] = {}
        self._failure_secs = self._expiry_setting("result_failure_expires", self.expires)
        # Redis restarts a chord's lifetime with each part. These rows keep theirs, so the setting only extends it.
        chord_secs = self._expiry_setting("result_chord_expires", KEEP_SECS)
        self._chord_secs = max(chord_secs, KEEP_SECS) if chord_secs else None

    def _expiry_setting(self, name: str, default_secs: float | None) -> float | None:
        value = self.app.conf.get(name)
        return default_secs if value is None else self.prepare_expires(value)

    def __reduce__(self, args: tuple[Any, ...] = (), kwargs: dict[str, Any] | None = None) -> Any:
        return super().__reduce__(args, {**(kwargs or {}), "url": self.url, "expires": self.expires})

    def as_uri(self, include_password: bool = False) -> str:
        return self._location.celery_url(with_secret=include_password)

    def exception_safe_to_retry(self, exc: BaseException) -> bool:
        return isinstance(exc, (StorageError, TooBusy))

    def _encode(self, data: Any) -> tuple[str, str, str | bytes]:
        """Store JSON as UTF-8, because its escapes triple the size of text. Lone surrogates stay escaped."""
        content_type, encoding, payload = super()._encode(data)
        if content_type == "application/json" and isinstance(payload, str) and "\\u" in payload:
            payload = json.dumps(json.loads(payload), ensure_ascii=False).encode(errors="backslashreplace")
        return content_type, encoding, payload

    # Results

    def store_result(self, task_id: str, result: Any, *args: Any, **kwargs: Any) -> Any:
        """Celery reads the state first, so as not to overwrite a success. After an outage, it must read it again."""
        # This is how Celery reports a cancelled task, in the signal handler of a cold shutdown, which must not wait.
        call = attempt if isinstance(result, exceptions.Retry) else self._call
        return call(super().store_result, task_id, result, *args, **kwargs)

    def get(self, key: bytes) -> bytes | None:
        return self._store("celery.results").get(key)

    def mget(self, keys: Iterable[bytes]) -> list[bytes | None]:
        return [self.get(key) for key in keys]

    def set(self, key: bytes, value: str | bytes) -> None:
        self._set_with_state(key, value, states.SUCCESS)

    def _set_with_state(self, key: bytes, value: str | bytes, state: str) -> None:
        ttl_secs = self._failure_secs if state == states.FAILURE else self.expires
        with _failing_task_if_too_large():
            self._store("celery.results").put({key: ensure_bytes(value)}, ttl_secs)

    def delete(self, key: bytes) -> None:
        self._store("celery.results").delete(key)

    def cleanup(self) -> None:
        """Delete all expired results now. Storing a result also deletes some."""
        while self._store("celery.results").sweep():
            pass

    def _store(self, family: str) -> ExpiringStore:
        queue, store = self._call(self._location.open, self._patience_secs), self._stores.get(family)
        if store is None or store.queue is not queue:  # a forked child has its own queue
            store = self._stores[family] = ExpiringStore(queue, family, self._call)
        return store

    # Waiting

    def wait_for_pending(
        self, result: Any, *, callback: Callable[..., object] | None = None, propagate: bool = True, **options: Any
    ) -> Any:
        """Unlike Celery's polling backends, accept `on_message`."""
        self._ensure_not_eager()
        for _, meta in self.get_many([result.id], **options):
            result._maybe_set_cache(meta)
        return result.maybe_throw(propagate=propagate, callback=callback)

    def iter_native(self, result: Any, *args: Any, **options: Any) -> Iterator[tuple[str, Any]]:
        """As on Redis, the members of a group keep the results that they have fetched, which may since have expired."""
        self._ensure_not_eager()
        unfetched: dict[str, list[Any]] = {}
        for member in result.results:
            if isinstance(member, ResultSet):
                yield member.id, member.results
            elif member._cache:
                yield member.id, member._cache
            else:
                unfetched.setdefault(member.id, []).append(member)
        for task_id, meta in self.get_many(unfetched, *args, **options):
            for member in unfetched[task_id]:
                member._maybe_set_cache(meta)
            yield task_id, meta

    def wait_for(
        self,
        task_id: str,
        timeout: float | None = None,
        interval: float | None = None,
        no_ack: bool = True,
        on_interval: Callable[[], object] | None = None,
    ) -> Meta:
        [(_, meta)] = self.get_many([task_id], timeout, interval, on_interval=on_interval)
        return meta

    def get_many(
        self,
        task_ids: Iterable[str],
        timeout: float | None = None,
        interval: float | None = None,
        no_ack: bool = True,
        on_message: Callable[[Meta], object] | None = None,
        on_interval: Callable[[], object] | None = None,
        max_iterations: int | None = None,
        READY_STATES: frozenset[str] = states.READY_STATES,  # noqa: N803
    ) -> Iterator[tuple[str, Meta]]:
        """Yield results as they become ready.

        Polls at a tenth of the time waited so far, within 1 to 100 ms, so the added delay is small next to the task's
        duration. Reading takes at most half of the time, however many results are outstanding. `on_message` receives
        each change of state that a poll sees.
        """
        pending, started, rounds = list(dict.fromkeys(task_ids)), time.monotonic(), 0
        deadline = math.inf if timeout is None else started + timeout
        reported: dict[str, str] = {}
        while True:
            waiting, idle_read_secs = [], 0.0
            for task_id in pending:
                read_at = time.monotonic()
                meta = self.get_task_meta(task_id)
                # A task without a stored state has no "task_id". Exceptions compare by identity, hence the repr.
                if on_message is not None and "task_id" in meta and repr(meta) != reported.get(task_id):
                    reported[task_id] = repr(meta)
                    on_message(meta)
                if meta["status"] in READY_STATES:
                    self._cache[task_id] = meta
                    yield task_id, meta
                else:
                    waiting.append(task_id)
                    idle_read_secs += time.monotonic() - read_at
            self.callbacks.check()
            pending, rounds, now = waiting, rounds + 1, time.monotonic()
            if not pending or rounds == max_iterations:
                return
            if on_interval:
                on_interval()
            if now >= deadline:
                raise exceptions.TimeoutError("The operation timed out.")
            pause_secs = min(max((now - started) / 10, _MIN_POLL_SECS), interval or math.inf, _MAX_POLL_SECS)
            time.sleep(min(max(pause_secs, idle_read_secs), deadline - now))

    # Chords

    def apply_chord(self, header_result_args: tuple[Any, ...], body: Any, **kwargs: Any) -> None:
        chord = self._chord(header_result_args[0])
        if chord.has_failed():  # a frozen chord is applied again
            chord.clear()
        group_id, results = header_result_args
        # Celery wraps a generator in a UserList. Reading all of it here would delay the first task until its end.
        if isinstance(results, UserList) and (header := _header_being_run(group_id)) is not None:
            header._app = header.app  # otherwise Celery may index the tasks to find it
            header.tasks = self._start_after(header, header.tasks, results)
        else:
            self._start_chord(group_id, list(results))

    def _start_after(self, header: Any, tasks: Iterable[Any], results: Iterable[Any]) -> Iterator[Any]:
        """Yield a generator's tasks for publishing, then start the chord. Celery sets its size only after that.

        This replaces the header's tasks for one pass. Celery's reusable wrapper would read one task further ahead.
        """
        header.tasks = tasks
        self._chord(header.id).hold()  # meanwhile, Celery 5.5 may report an inner group's size as the chord's
        unread = iter(results or ())  # as for the tasks, this test makes the wrapper read less far ahead at the start
        for task in tasks:
            if (result := next(unread, None)) is not None:  # reading a result assigns the task's ids
                result.as_tuple()  # likewise for generators inside it
            yield task
        self._start_chord(header.id, list(results))
        self._chord(header.id).release()

    def _start_chord(self, group_id: str, members: list[Any]) -> None:
        is_nested = any(isinstance(member, GroupResult) for member in members)
        header = self.encode({"result": self.app.GroupResult(group_id, members).as_tuple()}) if is_nested else None
        self._chord(group_id).start(_last_task_id(members), header and ensure_bytes(header))

    def set_chord_size(self, group_id: str, chord_size: int) -> None:
        """Celery calls this just before it publishes the header's last task."""
        self._chord(group_id).set_size(chord_size)

    def add_to_chord(self, chord_id: str, result: Any) -> None:
        self._chord(chord_id).add_member(str(result.id), is_task=not isinstance(result, GroupResult))

    def on_chord_part_return(self, request: Any, state: str, result: Any, **kwargs: Any) -> None:
        if not request.group or not request.id:
            return
        if getattr(request, "subtask_type", None) == "group":
            # A failed chain reports the group at its end once, but the chord's size counts each of its tasks.
            for task in _final_tasks(vars(request)):
                member = Context(task["options"], group=request.group, chord=request.chord)
                member.id = member.get("task_id")
                self.on_chord_part_return(member, state, result)
            return
        chord, task_id = self._chord(request.group), str(request.id)
        rank = request.group_index if self._is_chord_ordered else self._store("celery.chords").queue.now_us()
        part = [rank, task_id, state, self.encode_result(result, state)]
        with _failing_task_if_too_large():
            chord.add_part(task_id, ensure_bytes(self.encode(part)), request.group_index)
        if chord.is_complete():
            with chord.finishing(task_id) as contents:
                if contents is not None:
                    self._start_body(chord, contents, maybe_signature(request.chord, app=self.app))

    def _start_body(self, chord: Chord, contents: Contents, body: Any) -> None:
        step, had_failed = "Join", chord.has_failed()
        try:
            results = self._header_results(contents)
            step = "Callback"
            if had_failed:
                chord.mark_resumed()
                if body.id:
                    self.forget(body.id)
            body.delay(results)
        except Exception as error:  # noqa: BLE001  # any failure must become the chord's result
            if had_failed and step == "Join":  # it has been reported
                return
            log.exception("chord %s failed", body.id)
            if not isinstance(error, exceptions.ChordError):
                cause, error = error, exceptions.ChordError(f"{step} error: {error!r}")
                error.__cause__ = cause
            self.chord_error_from_stack(body, error)
            if step == "Join" and not isinstance(body, group):  # Celery revokes the tasks of a group
                chord.mark_failed()

    def _header_results(self, contents: Contents) -> list[Any]:
        """Use the chord's own parts, because the header's results may be ignored or expired."""
        parts = sorted(map(self.decode, contents.parts), key=lambda part: math.inf if part[0] is None else part[0])
        for _, task_id, state, value in parts:
            if state in states.PROPAGATE_STATES:
                cause = self.exception_to_python(value)
                raise exceptions.ChordError(f"Dependency {task_id} raised {cause!r}") from cause
        if contents.header is None:
            return [value for *_, value in parts]
        values = {task_id: value for _, task_id, _, value in parts}

        def resolve(result: Any) -> Any:
            if isinstance(result, GroupResult):
                return [resolve(member) for member in result.results]
            if str(result.id) in values:
                return values[str(result.id)]
            return result.get(timeout=self.app.conf.result_chord_join_timeout)

        with allow_join_result():
            return list(resolve(result_from_tuple(self.decode(contents.header)["result"], self.app)))

    def _chord(self, group_id: str) -> Chord:
        return Chord(self._store("celery.chords"), self.get_key_for_chord(group_id), self._chord_secs)


def _retry_secs(policy: Mapping[str, Any]) -> float:
    """Return how long kombu's `retry_over_time` would keep trying, up to a day."""
    start, step, longest, retries = map(policy.get, ("interval_start", "interval_step", "interval_max", "max_retries"))
    limit_secs: float = min(policy.get("timeout") or math.inf, _MAX_RETRY_SECS)
    if retries is None or retries > _MAX_RETRIES:
        return limit_secs
    pauses = islice(fxrange(start, policy["interval_max"] + start, step, repeatlast=True), int(retries))
    return min(float(sum(min(pause, longest) for pause in pauses)), limit_secs)


def _header_being_run(group_id: str) -> Any:
    """Return the argument `header` of the calling `chord.run`, or None. Celery passes a backend only its results."""
    frames = walk_stack(currentframe())
    headers = (frame.f_locals.get("header") for frame, _ in frames if frame.f_code.co_name == "run")
    return next((header for header in headers if isinstance(header, group) and header.id == group_id), None)


def _final_tasks(signature: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return the tasks of a signature that report to an enclosing chord."""
    match signature.get("subtask_type"):
        case "group":
            return [task for member in signature["kwargs"]["tasks"] for task in _final_tasks(member)]
        case "chain":
            return next(filter(None, map(_final_tasks, reversed(signature["kwargs"]["tasks"]))), [])
        case "chord":
            return _final_tasks(signature["kwargs"]["body"])
    return [signature]


def _last_task_id(members: list[Any]) -> str | None:
    while members and isinstance(members[-1], GroupResult):
        members = list(members[-1].results)
    return str(members[-1].id) if members else None


@contextmanager
def _failing_task_if_too_large() -> Iterator[None]:
    """Celery records an EncodeError as the task's failure. After any other error, the task would stay pending."""
    try:
        yield
    except PayloadTooLarge as error:
        raise EncodeError(f"cannot store the result: {error}") from error


class Callbacks:
    """Runs the callbacks of `AsyncResult.then` and `ResultSet.then`.

    As on Redis, a greenlet checks the results that have one, or else any call that waits.
    """

    def __init__(self) -> None:
        self._results: deque[Callable[[], Any]] = deque()
        self._is_polling = False

    def add(self, result: Any, *, weak: bool) -> None:
        self._results.append(weakref.ref(result) if weak else lambda: result)
        if not self._is_polling and detect_environment() != "default":
            self._is_polling = True
            threading.Thread(target=self._poll, name="telha-celery-callbacks", daemon=True).start()

    def check(self) -> None:
        """Check the next batch of results. Each leaves the list meanwhile, because its callback may wait too."""
        for _ in range(min(len(self._results), _BATCH_RESULTS)):
            try:
                reference = self._results.popleft()
            except IndexError:
                return
            if (result := reference()) is not None and not _call_back(result):
                self._results.append(reference)

    def _poll(self) -> None:
        while self._results:
            self.check()
            time.sleep(_POLL_SECS)
        self._is_polling = False


def _call_back(result: Any) -> bool:
    """Run a result's callbacks if it is ready, and return whether it needs no further check."""
    try:
        if not result.on_ready.ready and result.ready() and isinstance(result, ResultSet):
            result.on_ready()  # a single result does this itself when it is read
    except StoreClosed:
        return True
    except Exception:  # noqa: BLE001  # it must not fail the wait for another result
        log.exception("cannot call back for %r", result)
    return bool(result.on_ready.ready)


def _watching(then: Callable[..., Any]) -> Callable[..., Any]:
    """Celery's own hook, `add_pending_result`, also receives every member of every group, with no way to tell."""

    @wraps(then)
    def wrapper(self: Any, callback: Any, on_error: Any = None, weak: bool = False) -> Any:
        promise = then(self, callback, on_error, weak)
        is_member = isinstance(callback, barrier)
        if not is_member and isinstance(callbacks := getattr(self.backend, "callbacks", None), Callbacks):
            callbacks.add(self, weak=weak)
        return promise

    return wrapper


AsyncResult.then = _watching(AsyncResult.then)
ResultSet.then = _watching(ResultSet.then)
