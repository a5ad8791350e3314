"""The live output of an async workflow, whose steps may run together.

Output becomes final up to a position, so storing one step would also make a sibling's partial output final. Therefore
only a step that runs alone is *live*. The items of the others are held until they are stored.

A replay repeats the items that are emitted *between* steps, but not in the same order. Each overlapping step therefore
stores a checksum of those that it makes final, and a later run drops one item for each checksum.
"""

from __future__ import annotations

import threading
from collections import Counter, deque
from collections.abc import Sequence
from zlib import crc32

from telha_queue.tasks.output_writer import MAX_OUTPUT_BYTES, OutputWriter

_CHECKSUM_CHARACTERS = 8


def _checksum(item: bytes) -> str:
    return f"{crc32(item):08x}"


class _Items:
    """The newest items, up to the size of output that a job keeps."""

    def __init__(self) -> None:
        self.kept: deque[bytes] = deque()
        self._size_bytes = 0

    def extend(self, items: Sequence[bytes]) -> None:
        self.kept.extend(items)
        self._size_bytes += sum(map(len, items))
        while self._size_bytes > MAX_OUTPUT_BYTES:
            self._size_bytes -= len(self.kept.popleft())

    def clear(self) -> None:
        self.kept, self._size_bytes = deque(), 0


class StepItems(_Items):
    """What one step has emitted that is not final."""

    def __init__(self) -> None:
        super().__init__()
        self.start = 0
        """The position at which its items begin, while it is live."""
        self.is_stored = self.is_dropped = False


class SharedOutput:
    """Takes the place of the `OutputWriter` for `Replay`. Any thread may emit; other calls come one at a time."""

    def __init__(self, writer: OutputWriter) -> None:
        self.step: StepItems | None = None
        """The items of the function's step that `Replay` is beginning or ending."""
        self.checksums = ""
        """Of the items between steps that the next stored step makes final."""
        self.is_shared = False
        """Whether an item without a step may come from another branch, and so must survive a step's failure."""
        self._writer = writer
        self._lock = threading.Lock()
        self._live: StepItems | None = None
        self._between = _Items()
        """Those since the last marked position."""
        self._is_retracting = False
        self._repeats: Counter[str] = Counter()
        """The final items that this run has yet to emit. Negative for one whose step has not been read yet."""

    @property
    def is_at_checkpoint(self) -> bool:
        """See `OutputWriter`."""
        return self._writer.is_at_checkpoint

    def emit(self, items: Sequence[bytes], step: StepItems | None, *, is_muted: bool) -> None:
        """Write, hold or drop items. Does not block."""
        with self._lock:
            if step is None or step.is_stored:
                for item in items:
                    self._emit_between(item, is_muted)
            elif not step.is_dropped:
                step.extend(items)
                if step is self._live:
                    self._writer.append(items)

    def _emit_between(self, item: bytes, is_muted: bool) -> None:
        if is_muted or (self._repeats and self._repeats[_checksum(item)] > 0):
            self._repeats[_checksum(item)] -= 1
            return
        self._between.extend([item])
        if not self._is_retracting:
            self._writer.append([item])

    def expect(self, checksums: str) -> None:
        """Record the items that a stored step has made final."""
        starts = range(0, len(checksums), _CHECKSUM_CHARACTERS)
        with self._lock:
            self._repeats.update(checksums[start : start + _CHECKSUM_CHARACTERS] for start in starts)

    def resume_from_checkpoint(self, checksums: str) -> None:
        """If the output is final up to a checkpoint, drop only the items with these checksums from now on."""
        if self._writer.is_at_checkpoint:
            self.expect(checksums)
            self.checksums += checksums  # the next checkpoint or step replaces that row
            self._writer.is_at_checkpoint = False

    def forget_repeats(self) -> None:
        """Record that the replay has passed a step that does not overlap."""
        with self._lock:
            self._repeats.clear()

    def begin_step(self) -> int:
        """Return the position at which a step begins. A sibling that was live is held from now on."""
        self._retract_live(keeps_others=True)
        with self._lock:
            self._seal()
            return self._writer.begin_step()

    def make_live(self, step: StepItems) -> None:
        """Write the items of a step that has just begun as it emits them."""
        with self._lock:
            self._live = step

    def mark(self) -> int:
        """Write the held items of the step that is ending, and return the position after them."""
        if self._live is not self.step:
            self._retract_live(keeps_others=True)
        with self._lock:
            self._seal()
            if (step := self.step) is not None:
                if step is not self._live:  # if it cannot be stored, the next step to end retracts these
                    self._live, step.start = step, self._writer.mark()
                    self._writer.append(step.kept)
                step.is_stored = True
            return self._writer.mark()

    def on_stored(self) -> None:
        """Record that the output is final up to the last marked position."""
        self._live, self.checksums = None, ""

    def on_checkpoint(self) -> None:
        """Record that the live step is making the output final."""
        with self._lock:
            self._seal()
            if self._live is not None:
                self._live.clear()

    def retract(self, to: int) -> int:
        """Drop the items of a step that has failed. Returns the position that remains."""
        if (step := self.step) is None:
            return self._writer.retract(to)
        step.is_dropped = True
        return self._retract_live(keeps_others=self.is_shared) if step is self._live else to

    def _retract_live(self, *, keeps_others: bool) -> int:
        with self._lock:
            live, self._live = self._live, None
            if live is None or (keeps_others and not live.kept):
                return 0 if live is None else live.start
            self._is_retracting = True
            if not keeps_others:
                self._between.clear()
        try:
            return self._writer.retract(live.start)
        finally:
            with self._lock:
                self._is_retracting = False
                self._writer.append(self._between.kept)

    def _seal(self) -> None:
        if self._between.kept:
            self.checksums += "".join(map(_checksum, self._between.kept))
            self._between.clear()

    @property
    def blocks_to_begin(self) -> bool:
        """Whether `begin_step` may have items to retract."""
        return self._live is not None

    def rewind(self, to: int) -> None:
        """See `OutputWriter`."""
        self._writer.rewind(to)

    def finalize(self, position: int) -> list[tuple[bytes, bytes]]:
        """See `OutputWriter`."""
        return self._writer.finalize(position)
