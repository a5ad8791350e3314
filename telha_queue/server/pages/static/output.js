// Shows the end of a job's output. It polls, because a second lasting stream per page would let three windows take
// all six connections that a browser opens to one host.

const POLL_MS = 200;
const RETRY_MS = 3000;
const READ_MS = 10000; // A longer read is resumed, in case its connection has gone silent.
const MAX_ITEMS = 20000;
const MAX_CHARS = 100000;
const INVISIBLE = /(?![\n\t\u200c\u200d])[\p{Cc}\p{Cf}]/gu;
let items = [];
let position = null; // Of the last event.
let omitted = 0; // Items up to this position are not shown in full.
const longResets = new Set(); // The positions of those that reached omitted items.

function startBefore(end) {
  items = [];
  position = omitted = Math.max(0, end - MAX_ITEMS);
}

// Resolves to the job's state, or to nothing if there is more to read. Rejects with an error event.
function read(url) {
  const source = new EventSource(`${url}?follow=false&after=${position}`);
  return new Promise((resolve, reject) => {
    source.addEventListener("item", ({ data, lastEventId }) => {
      position = Number(lastEventId);
      const isText = data.startsWith('"');
      items.push({ position, isText, text: isText ? JSON.parse(data) : `${data}\n` });
    });
    source.addEventListener("reset", ({ data, lastEventId }) => {
      position = Number(lastEventId);
      const { to } = JSON.parse(data);
      while (items.at(-1)?.position > to) items.pop();
      if (to > omitted || !omitted || longResets.has(position)) return;
      longResets.add(position);
      resolve(startBefore(to)); // What survives had been omitted.
    });
    source.addEventListener("end", ({ data }) => resolve(JSON.parse(data).state));
    source.onerror = (event) => {
      if (!(Number(event.lastEventId) > position)) return reject(event);
      items = []; // The job has discarded the items up to this id.
      position = omitted = Number(event.lastEventId);
      resolve();
    };
    AbortSignal.timeout(READ_MS).onabort = () => resolve();
  }).finally(() => source.close());
}

function show(section) {
  let first = items.length;
  let chars = 0;
  while (first > 0 && items.length - first < MAX_ITEMS && chars < MAX_CHARS) chars += items[--first].text.length;
  omitted = items.splice(0, first).at(-1)?.position ?? omitted;
  const text = items
    .filter((item) => item.text)
    .map((item, i, all) => (item.isText || !i || all[i - 1].text.endsWith("\n") ? item.text : `\n${item.text}`))
    .join("")
    .slice(-MAX_CHARS)
    .replaceAll("\r\n", "\n")
    .replace(INVISIBLE, (char) => `\\u{${char.codePointAt(0).toString(16)}}`);
  const pre = section.querySelector("pre");
  const node = pre.firstChild ?? pre.appendChild(new Text());
  const isAtEnd = pre.scrollHeight - pre.scrollTop - pre.clientHeight < 8;
  if (!text.startsWith(node.data)) node.data = text;
  else if (text.length > node.length) node.appendData(text.slice(node.length)); // Keeps the user's selection.
  if (isAtEnd) pre.scrollTop = pre.scrollHeight;
  section.querySelector(".omitted").hidden = !omitted && chars <= MAX_CHARS;
}

// live.js adds the section, and updates its data-position, when the job's output changes.
async function poll(state, stored) {
  const section = document.querySelector("[data-output]");
  const isLive = document.querySelector(".live").getAttribute("aria-pressed") === "true";
  let pauseMs = POLL_MS;
  if (section && (!state || stored !== section.dataset.position || (isLive && state === "leased"))) {
    stored = section.dataset.position;
    if (position === null || (state && stored - Math.max(position, ...longResets) > MAX_ITEMS)) startBefore(stored);
    let problem = "";
    state = await read(section.dataset.output).catch(({ data }) => {
      problem = `The output could not be read${data ? `: ${JSON.parse(data).message}` : ""}. Retrying…`;
      pauseMs = RETRY_MS;
    });
    section.querySelector(".problem").textContent = problem;
    show(section);
  }
  setTimeout(poll, pauseMs, state, stored);
}

poll();
