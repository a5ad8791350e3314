"""Entry point for `python -m telha_queue.cli`."""

from telha_queue.cli import main

main()
