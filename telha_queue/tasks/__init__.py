"""What defines a task: its options and codecs, the `Job` that its handler receives, and the meaning of its errors.

Nothing here runs a task, so a program that only enqueues needs no more. `telha_queue.worker` exports the public names.
"""
