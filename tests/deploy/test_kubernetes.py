"""The manifests fit their schemas and each other, and their containers' commands answer the probes."""

import http.client
import os
import re
import shutil
import subprocess
import sys
from contextlib import ExitStack, closing, suppress

import pytest
import yaml

from tests.deploy.guide import GUIDES, TASKS, blocks
from tests.deploy.manifests import KUBERNETES, container, documents, option, pod
from tests.polling import wait_until
from tests.postgres.programs import NotInstalled
from tests.torture.postgres.network import Namespace, Unavailable

TRIGGER = documents("autoscaling")[0]["spec"]["triggers"][0]["metadata"]
POOL_SIZE = int(re.search(r"both\sURLs\sthe\sparameter\s`pool_size=(\d+)`", GUIDES)[1])
TELHA = [sys.executable, "-m", "telha_queue.cli"]


@pytest.mark.parametrize("name", ["migrate", "server", "worker"])
def test_manifests_match_the_schemas(name):
    validator = pytest.importorskip("kubernetes_validate")
    for document in documents(name):
        validator.validate(document, "1.30", strict=True)


@pytest.mark.quick
@pytest.mark.parametrize("name", ["server", "worker"])
def test_grace_period_outlasts_the_drain(name):
    assert pod(name)["terminationGracePeriodSeconds"] >= int(option(name, "--grace-secs")) + 15


def test_manifests_agree():
    processes = int(option("worker", "--processes"))
    assert int(TRIGGER["threshold"]) == processes * int(option("worker", "--concurrency"))
    limit_mib = int(container("worker")["resources"]["limits"]["memory"].removesuffix("Mi"))
    assert processes * int(option("worker", "--max-memory").removesuffix("MiB")) < 0.75 * limit_mib
    ingress = documents("server")[2]["spec"]
    assert ingress["tls"][0]["hosts"] == [ingress["rules"][0]["host"]] == [option("server", "--host")]
    applied = set(re.findall(r"deploy/kubernetes/(\S+)", " ".join(*blocks("Install on Kubernetes"))))
    assert applied == {path.name for path in KUBERNETES.iterdir()}


@pytest.mark.quick
def test_worker_can_write_to_the_home_of_the_image():
    home = re.search(r"--home-dir (\S+)", (KUBERNETES.parent / "docker/Dockerfile").read_text())[1]
    assert {"name": "HOME", "value": home} in container("worker")["env"]
    [name] = (mount["name"] for mount in container("worker")["volumeMounts"] if mount["mountPath"] == home)
    assert {"name": name, "emptyDir": {}} in pod("worker")["volumes"]


@pytest.mark.quick
def test_connections_fit_a_default_postgresql():
    workers = documents("autoscaling")[0]["spec"]["maxReplicaCount"] * int(option("worker", "--processes"))
    servers = documents("server")[0]["spec"]["replicas"]
    migrations, commands = documents("migrate")[0]["spec"].get("parallelism", 1), 1
    # maxSurge does not count terminating pods, so all old pods can still be draining when the last new one starts.
    processes = 2 * (workers + servers) + migrations + commands
    connections = processes * (POOL_SIZE + 3)  # heartbeats, the listener, and the check after a failed lease
    assert connections <= 100 - 3  # max_connections less superuser_reserved_connections
    assert f"at most {connections} [connections]" in GUIDES


@pytest.mark.skipif(not shutil.which("promtool"), reason="promtool is not installed")
def test_scaling_query_counts_ready_and_leased_jobs_once(tmp_path):
    busy = {
        'telha_queue_ready_jobs{kind="a",': 40,
        'telha_queue_ready_jobs{kind="b",': 2,
        'telha_queue_jobs{kind="a",state="leased",': 30,
        'telha_queue_jobs{kind="a",state="pending",': 1000,
    }
    idle = {"telha_queue_workers{": 2}
    cases = [
        {
            "interval": "1m",
            "input_series": [
                {"series": f'{name}queue="{queue}",pod="{server}"}}', "values": str(value)}
                for name, value in series.items()
                for queue in ("main", "other")
                for server in (1, 2)
            ],
            "promql_expr_test": [
                {"expr": TRIGGER["query"], "exp_samples": [{"labels": "{}", "value": value} for value in expected]}
            ],
        }
        for series, expected in [(busy | idle, [72]), (idle, [0]), ({}, [])]
    ]
    (tmp_path / "cases.yml").write_text(yaml.safe_dump({"tests": cases}))
    subprocess.run(["promtool", "test", "rules", tmp_path / "cases.yml"], check=True)


@pytest.fixture
def private_network():
    """Enter a network namespace that has only loopback, where the manifests' own addresses are safe to use."""
    with ExitStack() as stack:
        try:
            namespace = stack.enter_context(closing(Namespace()))
            namespace.run("ip", "link set lo up")
        except (Unavailable, NotInstalled) as error:
            pytest.skip(f"cannot create a network namespace: {error}")
        stack.enter_context(namespace.entered())
        yield


def get(name, port_name, path, **headers):
    """Return the status and body from a container's named port, or (None, "") if it is closed."""
    [port] = (each["containerPort"] for each in container(name)["ports"] if each["name"] == port_name)
    with suppress(ConnectionError), closing(http.client.HTTPConnection("127.0.0.2", port, timeout=60)) as connection:
        connection.request("GET", path, headers=headers)
        response = connection.getresponse()
        return response.status, response.read().decode()
    return None, ""


@pytest.mark.linux
def test_containers_answer_probes_and_scrapes(postgres_url, private_network, tmp_path):
    (tmp_path / "tasks.py").write_text(TASKS)
    url = f"{postgres_url}&pool_size={POOL_SIZE}"
    environment = {**os.environ, "TELHA_SERVER": url, "LEDGER": str(tmp_path / "ledger")}

    def telha(*arguments):
        return subprocess.check_output([*TELHA, *arguments], env=environment, text=True).strip()

    telha(*container("migrate")["args"])
    creations = re.findall(r"-- telha ([^|\n]+)", "\n".join(*blocks("Install on Kubernetes")))
    operator, prometheus = ({"Authorization": f"Bearer {telha(*command.split())}"} for command in creations)
    with ExitStack() as stack:
        processes = []
        for name in ("worker", "server"):
            processes.append(subprocess.Popen([*TELHA, *container(name)["args"]], env=environment, cwd=tmp_path))
            stack.enter_context(processes[-1])
            stack.callback(processes[-1].kill)
            for probe in ("startupProbe", "readinessProbe", "livenessProbe"):
                target = name, container(name)[probe]["httpGet"]["port"], container(name)[probe]["httpGet"]["path"]
                wait_until(lambda target=target: get(*target)[0] == 200, 60, 0.1)
        telha("jobs", "wait", telha("jobs", "enqueue", "record"), "--timeout-secs=60")

        server, worker = (monitor["spec"]["podMetricsEndpoints"][0] for monitor in documents("monitoring"))
        assert "telha_worker_processes_ready" in get("worker", worker["port"], worker["path"])[1]
        metrics = get("server", server["port"], server["path"], **prometheus)[1]
        assert set(re.findall(r"telha_\w+", TRIGGER["query"])) <= set(re.findall(r"^\w+", metrics, re.MULTILINE))
        assert 'state="leased"' in metrics
        assert get("server", "http", "/v1/counts", Host=option("server", "--host"), **operator)[0] == 200
        assert get("server", "http", "/v1/counts", Host=option("server", "--host"))[0] == 401
        for process in processes:
            process.terminate()
            assert process.wait() == 0
