# Run `make` to list the targets. Each target installs its own prerequisites, including system packages.
SHELL := /bin/bash
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

PYTHON ?= $$(scripts/system-packages.sh --python)
export TELHA_ROCKSDB := $(or $(TELHA_ROCKSDB),auto)
PY := .venv/bin/python
PIP := $(PY) -m pip --disable-pip-version-check -qq
INSTALL := TELHA_COMPILE=0 $(PIP) install --no-build-isolation --editable
COMPILE := $(PY) setup.py --quiet build_ext
# Once .venv exists, its interpreter decides which packages are needed.
SYSTEM = PYTHON=$(if $(wildcard .venv/.made),$(PY),$(PYTHON)) scripts/system-packages.sh
STRICT := $(if $(filter 1,$(TELHA_WERROR)),,build/werror/done)
EXT_HEADERS := $(sort $(shell find ext -name '*.hpp'))
EXT_CYTHON := $(sort $(shell find ext -name '*.pyx' -o -name '*.pxd' -o -name '*.pxi'))

.PHONY: help build demo test lint format rocksdb wheel clean

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-15s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

# Checked on every run, because the packages depend on which RocksDB is linked.
.PHONY: system-packages
system-packages:
	@$(SYSTEM) $(TELHA_ROCKSDB)

# The virtual environment rarely changes, so stamp files record each installation step. A stamp lists the packages
# present at the time. Its step is repeated if one has gone, as after `uv sync`, which removes those it does not need.
PACKAGES := ls .venv/lib/*/site-packages 2>/dev/null | sed -n 's/-.*[.]dist-info$$//p'
STAMPS := $(addprefix .venv/.,made cli installed lint peers bench docs wheels)
.PHONY: $(shell grep -lsvxF "$$($(PACKAGES))" $(STAMPS))

.venv/.made: | system-packages
	@echo "telha-queue: creating .venv; first-time setup takes a few minutes" >&2
	@test -x $(PY) || $(PYTHON) -m venv .venv
	@$(PIP) --version >/dev/null 2>&1 || $(PY) -m ensurepip >/dev/null # uv or an interrupted run may leave no pip
	@$(PIP) install "pip>=26" "setuptools>=77.0.3" "Cython>=3.2,<4" # the pip of Python 3.11 is much slower
	@$(PACKAGES) >$@

.venv/.cli: pyproject.toml .venv/.made
	@$(INSTALL) ".[cli,typed]"
	@$(PACKAGES) >$@

# Skip bytecode compilation: it doubles the installation time, and the tests import only a quarter of the modules.
.venv/.installed: pyproject.toml .venv/.made
	@echo "telha-queue: installing runtime and test dependencies" >&2
	@$(INSTALL) ".[test,test-examples]" --no-compile
	@$(PACKAGES) | tee .venv/.cli >$@

.venv/.lint: .venv/.installed
	@echo "telha-queue: installing linters" >&2
	@$(INSTALL) ".[dev]"
	@$(PACKAGES) >$@

# Always run setup.py: it detects stale modules itself, in about a second.
.PHONY: compile
compile: .venv/.made
	@ls telha_queue/_internal/_codec.*.so >/dev/null 2>&1 || echo "telha-queue: compiling the extension modules" >&2
	@$(COMPILE) --inplace

build: compile .venv/.installed ## Set up .venv and compile the extensions in place (TELHA_ROCKSDB=auto|system|bundled|none)

demo: compile .venv/.cli ## Ingest a folder of real files: make demo [DOCS=folder]
	@$(PY) demo/ingest.py $(if $(DOCS),"$(DOCS)")

# The programs that the quick suite uses. One that cannot be installed must not stop the others; its tests report it.
.PHONY: quick-programs
quick-programs: .venv/.made
	@for name in ldb chromium-headless-shell postgresql promtool; do $(SYSTEM) $(TELHA_ROCKSDB) $$name || true; done

# On macOS, the default temporary directory leaves too little of a socket's path, and only 256 files may be open.
TEST_SETUP := $(if $(filter Darwin,$(shell uname -s)),export TMPDIR=/private/tmp; ulimit -Sn 4096;)

# An overrun is only a warning, because the time depends on the machine and its load.
TEST_BUDGET_SECS := 240

# Three processes keep two cores busy, because tests spend about a quarter of their time waiting.
PARALLEL := --numprocesses=3 --dist=worksteal

# The sample keeps the quick suite within its time on a slow machine. CI runs all its cases.
QUICK := -m quick $(if $(filter all,$(CASES)),,--sample)

# With ARGS, every matching test runs, in one process, which starts faster and gives more detailed output.
test: .venv/.made ## Run the quick test suite: make test [CASES=all] [ARGS="tests/unit -k keys"]
	@$(MAKE) --no-print-directory --jobs=3 build quick-programs
	@$(TEST_SETUP) $(PY) -m pytest $(or $(ARGS),$(QUICK) $(PARALLEL)); status=$$?; \
	echo "telha-queue: the tests took $$((SECONDS / 60)) min $$((SECONDS % 60)) s" >&2; \
	if $(if $(ARGS)$(filter all,$(CASES)),false,[ $$SECONDS -gt $(TEST_BUDGET_SECS) ]); then \
		echo "telha-queue: warning: the quick suite should take at most $(TEST_BUDGET_SECS) s; see tests/README.md" >&2; \
	fi; \
	exit $$status

# The programs that only the full suite uses.
.PHONY: test-programs test-all test-part test-recent
test-programs: .venv/.made
	@$(SYSTEM) $(TELHA_ROCKSDB) pgbouncer iproute2 uwsgi nginx zsh fish || true # their tests report a missing one

test-all: test-programs ## Run the full test suite (45 to 90 minutes)
	@$(MAKE) --no-print-directory test ARGS="$(PARALLEL) $(ARGS)"

test-part: ## Run all tests of one part: make test-part PART=worker
	@$(if $(PART),,$(error set PART to one of the parts in tests/parts.py, as in make test-part PART=worker))
	@$(MAKE) --no-print-directory test-all ARGS="--part=$(PART) $(ARGS)"

test-recent: ## Run recently changed test files in full, and a share of the others that rotates with the commit
	@scripts/test-recent.sh $(ARGS)

.PHONY: test-matrix
test-matrix: .venv/.installed quick-programs test-programs ## Run every test with the oldest dependencies, newest RocksDB and PostgreSQL (needs micromamba)
	@$(SYSTEM) $(TELHA_ROCKSDB) promtool
	@PYTHON=$(PYTHON) scripts/test-versions.sh $(ARGS)
	@$(if $(ARGS),,$(MAKE) --no-print-directory test-python test-django test-celery)

.PHONY: test-python
test-python: ## Run the quick suite on Python 3.15, with the newest dependencies (needs micromamba)
	@scripts/test-python.sh $(ARGS)

.PHONY: test-django
test-django: ## Test the Django backend with Django 6 (needs micromamba, or DJANGO_PYTHON=python3.12)
	@$(SYSTEM) system postgresql
	@scripts/test-django.sh $(ARGS)

# The example's packages get their own environment, so that no other target depends on them.
EXAMPLE := docs/examples/pdf_search
build/example/.installed: pyproject.toml $(EXAMPLE)/requirements.txt .venv/.made
	@$(PY) -m venv $(@D)
	@TELHA_COMPILE=0 $(@D)/bin/pip --disable-pip-version-check -qq install --editable ".[cli,metrics,postgres,server]" \
		-r $(EXAMPLE)/requirements.txt
	@touch $@

.PHONY: test-example
test-example: compile build/example/.installed ## Install and test the PDF search example (downloads a 90 MB model)
	@cd $(EXAMPLE) && "$(CURDIR)/build/example/bin/python" -m pytest $(ARGS)

.PHONY: test-celery
test-celery: build ## Run Celery's integration tests on both engines (8 minutes): make test-celery [CELERY_STORES=redis]
	@$(SYSTEM) $(TELHA_ROCKSDB) postgresql redis-server
	@scripts/test-celery.sh $(ARGS)

# Results are saved and the report is updated after each harness. A harness is skipped if its programs are missing.
# The default is the system's RocksDB, whose assertions detect misuse.
.PHONY: torture
torture: export TELHA_ROCKSDB := $(TELHA_ROCKSDB:auto=system)
torture: build ## Run the torture tests (over 3 hours) and write their report: make torture [ARGS="--seed 3 --only kill"]
	@$(SYSTEM) $(TELHA_ROCKSDB) clang libclang-rt-dev || true
	@$(SYSTEM) $(TELHA_ROCKSDB) ldb postgresql pgbouncer patroni etcd iproute2 || true
	@$(PY) -m tests.torture --jobs 2 --report tests/torture/results.md $(ARGS)

# BullMQ pins a croniter that pgqueuer rejects. The benchmarks use no cron schedule, so either version works.
.venv/.peers: .venv/.installed
	@$(INSTALL) ".[peers]"
	@$(PIP) install --no-deps "bullmq>=3.4,<4"
	@$(PACKAGES) >$@

# A benchmark reports a server that is still missing.
.PHONY: postgresql peer-servers
postgresql: .venv/.made
	@$(SYSTEM) $(TELHA_ROCKSDB) postgresql || true
peer-servers:
	@bench/peers/servers.sh

build/node-peers/node_modules/graphile-worker:
	@$(SYSTEM) $(TELHA_ROCKSDB) npm
	@npm install --prefix build/node-peers --no-audit --no-fund --loglevel=error graphile-worker@0.17.3 >/dev/null

.venv/.bench: .venv/.installed
	@$(INSTALL) ".[bench]"
	@$(PACKAGES) >$@

# Compile in advance, so that the start-up times exclude compilation even with PYTHONDONTWRITEBYTECODE.
.PHONY: bytecode
bytecode: .venv/.made
	@$(PY) -m compileall -q telha_queue bench
	@$(PY) -m compileall -qq -j0 .venv/lib || true # some packages have files for other versions of Python

# These targets share one recipe. Each lists its own prerequisites below, in the order in which they must run.
BENCHMARKS := $(addprefix bench-,trees peers tasks batching features workflows output reaction postgres fleet web celery \
	graphile limits dashboard options)
.PHONY: $(BENCHMARKS) bench bench-check bench-pytest
$(BENCHMARKS):
	@$(PY) -m bench $(@:bench-%=%) $(ARGS)

bench-peers: rocksdb build .venv/.peers postgresql peer-servers ## Compare `Queue` with other queues (8 minutes): make bench-peers [ARGS=--smoke]
bench-tasks: rocksdb build ## Measure a worker's overhead and memory (4 minutes): make bench-tasks [ARGS=--smoke]
bench-batching: rocksdb build .venv/.peers postgresql peer-servers ## Compare with other task queues (20 minutes): make bench-batching [ARGS=--quick]
bench-graphile: build .venv/.peers postgresql build/node-peers/node_modules/graphile-worker ## Compare with Graphile Worker (2 minutes): make bench-graphile [ARGS=--quick]
bench-features: rocksdb build postgresql ## Measure what each feature costs on each engine (11 minutes): make bench-features [ARGS=--quick]
bench-workflows: rocksdb build .venv/.peers postgresql ## Compare workflows with four other engines (18 minutes): make bench-workflows [ARGS=--quick]
bench-output: rocksdb build postgresql ## Benchmark live output on both engines (1 minute): make bench-output [ARGS=--quick]
bench-reaction: rocksdb build postgresql ## Time crash recovery and cancellation (3 minutes): make bench-reaction [ARGS=--quick]
bench-postgres: build .venv/.peers postgresql ## Benchmark the PostgreSQL engine (3 minutes): make bench-postgres [ARGS=--quick]
bench-fleet: build postgresql ## Measure what 2, 8 and 24 workers cost PostgreSQL (1 minute): make bench-fleet [ARGS=--quick]
bench-web: rocksdb build .venv/.peers postgresql peer-servers ## Compare a web server's calls with taskiq and pgqueuer (3 minutes): make bench-web [ARGS=--quick]
bench-celery: rocksdb build .venv/.peers peer-servers ## Compare with Celery on Redis (4 minutes): make bench-celery [ARGS=--quick]
bench-limits: rocksdb build postgresql ## Benchmark leases under limits on both engines (6 minutes): make bench-limits [ARGS=--quick]
bench-trees: rocksdb build postgresql ## Inspect workflows of 1,000 and 100,000 children (5 minutes): make bench-trees [ARGS=--quick]
bench-dashboard: rocksdb build postgresql ## Benchmark the dashboard with a million jobs (6 minutes): make bench-dashboard [ARGS=--quick]
bench-options: rocksdb build ## Compare RocksDB options (5 minutes)
$(BENCHMARKS) bench: bytecode

# Benchmarks of a directory link the bundled RocksDB.
$(filter-out bench-postgres bench-fleet,$(BENCHMARKS)) bench bench-check bench-pytest: export TELHA_ROCKSDB = bundled

bench: rocksdb build .venv/.bench ## Run benchmarks and publish the results: make bench [ARGS="--only flat --quick"]
	@$(PY) -m bench $(ARGS)

bench-check: rocksdb build ## Compare instruction counts with bench/counts.json: make bench-check [ARGS=--update]
	@$(SYSTEM) bundled valgrind
	@$(PY) -m bench counts $(ARGS)

bench-pytest: rocksdb build .venv/.bench ## Run `pytest bench`: make bench-pytest [ARGS=--benchmark-compare]
	@$(PY) -m pytest bench $(ARGS)

# Two parallel jobs: checks that need no compiled module run during compilation.
OUTPUT_SYNC := $(if $(filter output-sync,$(.FEATURES)),--output-sync) # macOS has GNU make 3.81
CHECKS := python cython headers types stubs nogil layers
lint: export PATH := $(CURDIR)/.venv/bin:$(PATH)
lint: .venv/.made ## Check style, types, stubs, layers and the generated C++
	@$(MAKE) --no-print-directory --jobs=2 $(OUTPUT_SYNC) compile $(CHECKS:%=check-%) $(STRICT)

.PHONY: $(CHECKS:%=check-%)
$(CHECKS:%=check-%): .venv/.lint
check-python:
	@ruff check .
	@ruff format --check .
check-cython:
	@cython-lint ext
check-headers:
	@clang-format --dry-run -Werror $(EXT_HEADERS)
check-types:
	@python -m mypy
check-stubs: compile
	@python -m mypy.stubtest $(patsubst ext/%.pyx,telha_queue._internal.%,$(wildcard ext/*.pyx))
check-nogil:
	@python scripts/check_nogil.py
check-layers:
	@lint-imports --no-cache

format: .venv/.lint ## Format Python and C++ files
	@.venv/bin/ruff check --fix-only --quiet .
	@.venv/bin/ruff format .
	@.venv/bin/clang-format -i $(EXT_HEADERS)

# A separate build with warnings as errors. `make lint` skips it if the main build already uses TELHA_WERROR=1.
build/werror/done: setup.py $(EXT_CYTHON) $(EXT_HEADERS) | compile
	@TELHA_WERROR=1 $(COMPILE) --build-lib build/werror/lib --build-temp build/werror/temp
	@touch $@

.venv/.docs: pyproject.toml .venv/.made
	@$(INSTALL) ".[docs]"
	@$(PACKAGES) >$@

# The site includes Mermaid, so its diagrams work offline.
MERMAID := 12.4.0
build/mermaid-js-tiny-$(MERMAID).tgz:
	@$(SYSTEM) $(TELHA_ROCKSDB) npm
	@mkdir -p build/mermaid && cd build && npm pack --loglevel=error @mermaid-js/tiny@$(MERMAID) >/dev/null
	@tar -xf $@ -C build/mermaid --strip-components=1

# Always a full build: an incremental one misses broken links in unchanged pages.
.PHONY: docs
docs: compile .venv/.docs build/mermaid-js-tiny-$(MERMAID).tgz ## Build the documentation site in build/docs/
	@rm -rf build/docs build/doctrees
	@$(PY) -m sphinx --quiet --fail-on-warning --conf-dir docs/site --doctree-dir build/doctrees . build/docs
	@echo "Open build/docs/index.html, or serve it: $(PY) -m http.server -b 127.0.0.1 -d build/docs"

.PHONY: reference
reference: build ## Regenerate the tables of options and routes in docs/reference/
	@$(PY) -m tests.checks.reference_tables

.PHONY: proto
proto: build ## Regenerate the protobuf descriptor after editing telha_queue/wire/jobs.proto
	@$(PY) -m grpc_tools.protoc -I telha_queue/wire --descriptor_set_out=telha_queue/wire/jobs.binpb jobs.proto

rocksdb: ## Build the bundled RocksDB and cache it outside the checkout (about 4 minutes, once)
	@$(SYSTEM) bundled
	@scripts/build-rocksdb.sh >/dev/null

.venv/.wheels: pyproject.toml .venv/.made
	@$(INSTALL) ".[wheels]"
	@$(PACKAGES) >$@

wheel: .venv/.wheels ## Build a profile-optimized manylinux wheel for this Python and glibc (needs GCC), in dist/
	@$(SYSTEM) bundled cmake
	@TELHA_BUILD=build/wheel scripts/wheels/compile.sh $(PY) --no-build-isolation
	@PATH="$(CURDIR)/.venv/bin:$$PATH" scripts/wheels/repair.sh build/wheel/raw/*.whl dist

# Each wheel is checked against the in-place build, which must link the system RocksDB.
.PHONY: wheels
wheels: export TELHA_ROCKSDB = system
wheels: compile .venv/.wheels ## Build and check portable wheels in dist/ (needs micromamba): make wheels [ARCH=arm64] [ARGS=3.13]
	@$(SYSTEM) bundled cmake
	@ARCH=$(ARCH) scripts/wheels/build.sh $(ARGS)

PLATFORMS := arm64 musl macos windows portable
.PHONY: check-platform
check-platform: export TELHA_ROCKSDB := $(TELHA_ROCKSDB:auto=system)
check-platform: ## Build and check another platform: make check-platform PLATFORM=arm64|musl|macos|windows|portable
	@$(if $(filter $(PLATFORMS),$(PLATFORM)),,$(error PLATFORM is '$(PLATFORM)'; it must be one of: $(PLATFORMS)))
	@$(MAKE) --no-print-directory --silent build $(if $(filter portable windows,$(PLATFORM)),,.venv/.wheels)
	@scripts/platforms/$(PLATFORM).sh $(ARGS)

clean: ## Remove .venv and all build output; keep the RocksDB cache
	rm -rf .venv build dist *.egg-info telha_queue/{,_internal/}*.so .pytest_cache .mypy_cache .ruff_cache .hypothesis
	find . -name __pycache__ -prune -exec rm -rf {} +
