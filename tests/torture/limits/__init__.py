"""Harnesses for limits and fairness: no limit is exceeded, and no slot idles while an eligible job waits."""
