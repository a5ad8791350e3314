"""Renders the pages and the chart from the JSON files in bench/results/."""
