// Live updates: on each server-sent event, fetch the current page again and patch the DOM.
// Every page also works without this script.
"use strict";

const toggle = document.querySelector("button.live");
const streamUrl = document.body.dataset.live;
const STORAGE_KEY = "telha-live";
let stream = null;
let isFetching = false;
let isStale = false;

// Patch `from` to match `to` in place, preserving scroll position, selection and focus.
function patch(from, to) {
  if (from.localName === "details") to.open = from.open; // Keep what the user expanded or collapsed.
  for (const { name, value } of to.attributes) if (from.getAttribute(name) !== value) from.setAttribute(name, value);
  for (const { name } of [...from.attributes]) if (!to.hasAttribute(name)) from.removeAttribute(name);
  const newNodes = [...to.childNodes];
  const oldNodes = [...from.childNodes];
  newNodes.forEach((node, index) => {
    const old = oldNodes[index];
    if (!old) from.append(node);
    else if (old.nodeType !== node.nodeType || old.nodeName !== node.nodeName) old.replaceWith(node);
    else if (old.nodeType === Node.ELEMENT_NODE) patch(old, node);
    else if (old.data !== node.data) old.data = node.data;
  });
  oldNodes.slice(newNodes.length).forEach((node) => node.remove());
}

async function refresh() {
  isStale = isFetching;
  if (isFetching) return;
  isFetching = true;
  const start = performance.now();
  try {
    const response = await fetch(location.href, { headers: { Accept: "text/html" } });
    if (response.redirected) return location.reload(); // Redirected to the sign-in page.
    const fresh = new DOMParser().parseFromString(await response.text(), "text/html");
    document.title = fresh.title;
    for (const part of ["header nav", "main"]) patch(document.querySelector(part), fresh.querySelector(part));
  } catch {
    // The event stream detects the outage and reconnects.
  } finally {
    // Back off in proportion to the response time.
    setTimeout(() => {
      isFetching = false;
      if (isStale && stream) refresh();
    }, 1000 + 10 * (performance.now() - start));
  }
}

function updateStream() {
  const isEnabled = !document.hidden && sessionStorage.getItem(STORAGE_KEY) !== "off";
  toggle.setAttribute("aria-pressed", String(isEnabled));
  if (isEnabled && !stream) {
    stream = new EventSource(streamUrl);
    stream.onmessage = refresh;
    stream.onopen = () => toggle.classList.remove("lost");
    stream.onerror = () => toggle.classList.add("lost");
  } else if (!isEnabled && stream) {
    stream.close(); // Browsers limit connections per host, and hidden tabs would exhaust them.
    stream = null;
  }
}

if (toggle && streamUrl) {
  toggle.hidden = false;
  toggle.addEventListener("click", () => {
    sessionStorage.setItem(STORAGE_KEY, sessionStorage.getItem(STORAGE_KEY) === "off" ? "on" : "off");
    updateStream();
  });
  document.addEventListener("visibilitychange", updateStream);
  updateStream();
}
