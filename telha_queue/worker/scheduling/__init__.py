"""The timing of periodic tasks, and the storage and ticks of stored schedules."""
