"""Generated documents that are the same in every run, and compress about as well as English text."""

from __future__ import annotations

from functools import cache
from random import Random

DOCUMENTS, DOCUMENT_CHARS, WORDS = 100, 20_000, 700
LETTERS = "etaoinshrdlcumwfgypbvk"
SEPARATORS = {" ": 86, ", ": 6, ". ": 5, ".\n": 2, "\N{RIGHT SINGLE QUOTATION MARK}s ": 1}
"""With their weights. The apostrophe keeps a document, like most real text, off ASCII fast paths."""


@cache
def documents() -> list[str]:
    random = Random(0)

    def zipf(population: str | list[str], count: int) -> list[str]:
        return random.choices(population, [1 / (rank + 1) for rank in range(len(population))], k=count)

    def document() -> str:
        separators = random.choices(list(SEPARATORS), list(SEPARATORS.values()), k=DOCUMENT_CHARS // 3)
        return "".join(map(str.__add__, zipf(words, len(separators)), separators))[:DOCUMENT_CHARS]

    words = ["".join(zipf(LETTERS, 2 + rank.bit_length() // 2)) for rank in range(WORDS)]  # common words are short
    return [document() for _ in range(DOCUMENTS)]
