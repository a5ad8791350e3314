"""Task processes, supervised worker processes, and the signals and resources of a process."""
