// Live updates: on each server-sent event, fetch the current page again and patch the DOM, unless jobs are selected.
// Every page also works without this script.
"use strict";

const toggle = document.querySelector("button.live");
const banner = document.querySelector(".connection");
const streamUrl = document.body.dataset.live;
const STORAGE_KEY = "telha-live";
const RECONNECT_MS = 3000;
const SILENCE_MS = 45000; // The server sends an event at least every 15 seconds.
const FETCH_TIMEOUT_MS = 30000;
let stream = null;
let reconnectTimer = null;
let isFetching = false;
let isStale = false;
let submittedAt = -Infinity;
let currentAt = new Date(); // When the page was last known to be up to date.

// A node is reused only for a new node with the same key. Rows are keyed by what they stand for and forms by their
// target, so a focused button never comes to act on something else. Nodes with equal keys are matched in order.
function keyOf(node) {
  if (node.nodeType !== Node.ELEMENT_NODE) return node.nodeName;
  const name = ["data-key", "action", "id", "aria-labelledby"].find((each) => node.hasAttribute(each));
  return name ? `${node.nodeName} ${node.getAttribute(name)}` : node.nodeName;
}

const versionOf = (form) => form.querySelector("[name=version]")?.value;
const isInUse = (form) =>
  form.contains(document.activeElement) || [...form.querySelectorAll("input")].some((each) => each.value !== each.defaultValue);

// Patch `from` to match `to` in place, preserving scroll position, selection and what the user has typed.
function patch(from, to) {
  // A form that is in use keeps its old target, so that the server refuses it instead of acting on the new one.
  if (from.localName === "form" && versionOf(from) !== versionOf(to) && isInUse(from)) return from.classList.add("outdated");
  if (from.localName === "details") to.open = from.open; // Keep what the user expanded or collapsed.
  for (const { name, value } of to.attributes) if (from.getAttribute(name) !== value) from.setAttribute(name, value);
  for (const { name } of [...from.attributes]) if (!to.hasAttribute(name)) from.removeAttribute(name);
  if (from.hasAttribute("data-keep")) return; // Another script fills it.
  const unused = new Map();
  for (const node of from.childNodes) {
    const key = keyOf(node);
    if (!unused.has(key)) unused.set(key, []);
    unused.get(key).push(node);
  }
  const children = [...to.childNodes].map((node) => {
    const old = unused.get(keyOf(node))?.shift();
    if (old?.nodeType === Node.ELEMENT_NODE) patch(old, node);
    else if (old && old.data !== node.data) old.data = node.data;
    return old ?? node;
  });
  for (const node of [...unused.values()].flat()) node.remove();
  // Moving a node blurs it and resets its scrolling, so a focused or kept one stays and the others move around it.
  const stays = (node) => node.contains(document.activeElement) || node.hasAttribute?.("data-keep");
  let next = from.firstChild;
  for (const node of children) {
    if (node === next || (node.parentNode === from && stays(node))) next = node.nextSibling;
    else from.insertBefore(node, next);
  }
}

const rowBoxes = () => [...document.querySelectorAll(".select input")];
const hasSelection = () => rowBoxes().some((box) => box.checked);

// With this script, "Select all" ticks the rows instead of submitting their ids, so that single ones can be unticked.
function showSelection() {
  const form = document.getElementById("selection");
  if (!form) return;
  const count = rowBoxes().filter((box) => box.checked).length;
  const all = form.querySelector(".all");
  if (all) {
    all.removeAttribute("name");
    all.checked = count === rowBoxes().length;
    all.indeterminate = count > 0 && !all.checked;
  }
  for (const button of form.querySelectorAll("button")) button.disabled = count === 0;
  form.querySelector(".hint").textContent = count ? `${count} selected${stream ? "; updates are paused" : ""}` : "";
}

function onSelect({ target }) {
  if (target.form?.id !== "selection") return;
  if (target.matches(".all")) for (const box of rowBoxes()) box.checked = target.checked;
  showSelection();
  if (stream && !hasSelection()) refresh();
}

function setLost(isLost) {
  if (!isLost) currentAt = new Date();
  if (isLost === toggle.classList.contains("lost")) return; // Screen readers would announce the alert again.
  toggle.classList.toggle("lost", isLost);
  const time = `${currentAt.toISOString().slice(11, 19)} UTC`;
  banner.textContent = isLost ? `Connection lost. This page was last updated at ${time}. Reconnecting…` : "";
}

async function refresh() {
  isStale = isFetching;
  if (isFetching) return;
  isFetching = true;
  const start = performance.now();
  let pauseMs = RECONNECT_MS;
  try {
    const options = { headers: { Accept: "text/html" }, signal: AbortSignal.timeout(FETCH_TIMEOUT_MS) };
    const response = await fetch(location.href, options);
    if (response.status >= 500) throw new Error(response.statusText);
    if (response.redirected || !response.ok) return location.reload(); // Show the sign-in page or the error.
    const fresh = new DOMParser().parseFromString(await response.text(), "text/html");
    document.title = fresh.title;
    // New jobs would move the selected rows, or push them off the page.
    // While a form is on its way, a second click must find the same form, and not the button that would replace it.
    const isFrozen = hasSelection() || performance.now() - submittedAt < FETCH_TIMEOUT_MS;
    const parts = isFrozen ? ["header nav"] : ["header nav", "main"];
    for (const part of parts) patch(document.querySelector(part), fresh.querySelector(part));
    if (!hasSelection()) showSelection();
    setLost(false);
    pauseMs = 1000 + 10 * (performance.now() - start); // Back off in proportion to the response time.
  } catch {
    if (stream) setLost(true);
    isStale = true;
  } finally {
    setTimeout(() => {
      isFetching = false;
      if (isStale && stream) refresh();
    }, pauseMs);
  }
}

function disconnect() {
  clearTimeout(reconnectTimer);
  stream?.close();
  stream = null;
}

// EventSource reconnects neither after an HTTP error, such as a proxy's 502, nor when a connection goes silent.
function reconnectAfter(delayMs) {
  clearTimeout(reconnectTimer);
  reconnectTimer = setTimeout(() => {
    connect();
    refresh();
  }, delayMs);
}

function connect() {
  disconnect();
  stream = new EventSource(streamUrl);
  stream.onmessage = ({ data }) => {
    reconnectAfter(SILENCE_MS);
    if (data === "changed") refresh();
    else if (!isFetching) currentAt = new Date();
  };
  stream.onerror = () => {
    stream.close();
    reconnectAfter(RECONNECT_MS);
    refresh(); // Distinguishes an outage from a stream that ended because the token or the job is gone.
  };
  reconnectAfter(SILENCE_MS);
}

function updateStream() {
  const isEnabled = !document.hidden && sessionStorage.getItem(STORAGE_KEY) !== "off";
  toggle.setAttribute("aria-pressed", String(isEnabled));
  if (isEnabled && !stream) connect();
  if (!isEnabled) {
    disconnect(); // Browsers limit connections per host, and hidden tabs would exhaust them.
    toggle.classList.remove("lost");
    banner.textContent = "";
  }
  showSelection();
}

// Reloading the page of a refused form then opens the form again, instead of sending it again.
if (document.body.dataset.url) history.replaceState(null, "", document.body.dataset.url);

if (toggle && streamUrl) {
  toggle.hidden = false;
  toggle.addEventListener("click", () => {
    sessionStorage.setItem(STORAGE_KEY, sessionStorage.getItem(STORAGE_KEY) === "off" ? "on" : "off");
    updateStream();
  });
  document.addEventListener("visibilitychange", updateStream);
  document.addEventListener("change", onSelect);
  document.addEventListener("submit", () => (submittedAt = performance.now()));
  window.addEventListener("offline", () => stream && refresh());
  updateStream();
}
