"""The extension modules that are compiled from ext/, and utilities that know nothing of jobs. Nothing here is public API."""
