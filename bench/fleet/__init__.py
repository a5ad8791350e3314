"""What a fleet of workers costs a PostgreSQL server."""
