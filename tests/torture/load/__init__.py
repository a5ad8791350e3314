"""Resource use over long runs and with large backlogs."""
