"""Tests of the whole application with the real model. They need no worker."""

import sqlite3
from contextlib import closing
from functools import wraps
from io import BytesIO

import pdf_search
import pytest
from fastapi.testclient import TestClient
from pypdf import PdfWriter
from pypdf.generic import DictionaryObject, NameObject, StreamObject

from telha_queue import QueueConfig

PAGES = ["Invoices must be paid within thirty days."] * 11 + ["Dogs and cats are welcome in the office."]


def make_pdf(pages, password=None):
    writer, output = PdfWriter(), BytesIO()
    font = DictionaryObject(
        {NameObject("/Subtype"): NameObject("/Type1"), NameObject("/BaseFont"): NameObject("/Helvetica")}
    )
    for text in pages:
        page, content = writer.add_blank_page(595, 842), StreamObject()
        page["/Resources"][NameObject("/Font")] = DictionaryObject({NameObject("/F1"): font})
        content.set_data(f"BT /F1 12 Tf 72 770 Td ({text}) Tj ET".encode())
        page.replace_contents(content)
    if password is not None:
        writer.encrypt(password, "owner", algorithm="AES-256")
    writer.write(output)
    return output.getvalue()


@pytest.fixture
def queue(tmp_path, monkeypatch):
    monkeypatch.setattr(pdf_search, "DATA", tmp_path)
    with pdf_search.jobs.testing(config=QueueConfig(fairness="fair"), replay=True) as queue:
        yield queue


@pytest.fixture
def client(queue):
    return TestClient(pdf_search.app)


def upload(client, tenant, content):
    return client.post(f"/{tenant}/documents", files={"file": ("handbook.pdf", content)}).json()["status_url"]


def stored_chunks():
    with closing(sqlite3.connect(pdf_search.DATA / "index.db")) as connection:
        return connection.execute("SELECT count(*) FROM chunks").fetchone()[0]


def test_search_finds_a_page_by_meaning(client, queue):
    url = upload(client, "acme", make_pdf(PAGES))
    assert client.get(url).json()["state"] == "pending"
    queue.run_due()
    assert client.get(url).json() == {"state": "completed", "progress": 1, "chunks": 12, "error": None}
    best = client.get("/acme/search?q=May I bring my pet?").json()[0]
    assert (best["name"], best["page"]) == ("handbook.pdf", 12)


def test_tenants_are_isolated(client, queue):
    url = upload(client, "acme", make_pdf(PAGES))
    queue.run_due()
    assert client.get(url.replace("acme", "globex")).status_code == 404
    assert client.get("/globex/search?q=pets").json() == []


def test_tenants_take_turns(client, queue):
    for tenant in ["acme"] * 5 + ["globex"]:
        upload(client, tenant, make_pdf(PAGES[:1]))
    assert {job.scope.name for job in queue.run_due()[:2]} == {"acme", "globex"}


def test_repeated_upload_is_indexed_once(client, queue):
    for content in [make_pdf(PAGES[:1])] * 2:
        upload(client, "acme", content)
    queue.run_due()
    assert len(client.get("/acme/search?q=payment").json()) == stored_chunks() == 1


def test_cancelled_upload_removes_only_its_own_chunks(client, queue, monkeypatch):
    content = make_pdf(PAGES)
    finished = upload(client, "acme", content)
    queue.run_due()
    url, add, cancellations = upload(client, "acme", content), pdf_search.Index.add, []

    @wraps(add)
    def add_and_cancel(*args):
        add(*args)
        cancellations.append((stored_chunks() > 12, client.delete(url).status_code))

    monkeypatch.setattr(pdf_search.Index, "add", add_and_cancel)
    queue.run_due()
    assert (cancellations[0], client.delete(finished).status_code) == ((True, 204), 409)
    assert (client.get(url).json()["state"], stored_chunks()) == ("dead", 12)
    assert client.get("/acme/search?q=pets").json()[0]["page"] == 12


def test_aes_file_is_read_unless_it_needs_a_password(client, queue):
    readable, locked = (upload(client, "acme", make_pdf(PAGES[:1], password)) for password in ("", "secret"))
    queue.run_due()
    assert client.get(readable).json()["chunks"] == 1
    assert "FileNotDecryptedError" in client.get(locked).json()["error"]


def test_broken_and_blank_files(client, queue):
    broken, blank = upload(client, "acme", b"not a PDF"), upload(client, "acme", make_pdf([""]))
    queue.run_due()
    assert client.get(broken).json()["state"] == "dead"
    assert "PdfStreamError" in client.get(broken).json()["error"]
    assert "the PDF has no text" in client.get(blank).json()["error"]
