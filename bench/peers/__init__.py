"""Compare telha-queue with other queues available to Python programs ("peers"): `python -m bench.peers`.

Reading order: protocol (the adapter interface), adapters/ (one per peer), measure (one measurement), rounds (the
schedule of measurements), smoke (adapter correctness checks), report (the generated page).
"""
