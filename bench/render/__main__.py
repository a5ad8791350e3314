"""Rewrite the pages and the chart from bench/results/*.json. Publishing a result does this too."""

import argparse

from bench.render import pages

if __name__ == "__main__":
    argparse.ArgumentParser(prog="python -m bench render", description=__doc__).parse_args()
    pages.update()
