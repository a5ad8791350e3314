"""Jobs in words: how every surface tells them to people and to programs, and reads what those type.

Pure: the time is an argument, nothing is printed. Knows the values of a queue and no queue.
"""
