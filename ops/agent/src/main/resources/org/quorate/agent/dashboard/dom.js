// Creates DOM elements. Data from nodes only ever becomes text or an attribute value; the content security policy forbids parsing markup.

export const byId = id => document.getElementById(id);

function filled(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, value);
  }
  element.append(...present(children));
  return element;
}

// Drops empty children, so that `condition && element` can be used as a child.
const present = children => children.flat(Infinity).filter(child => child || child === 0);

export const html = (tag, attributes, ...children) => filled(document.createElement(tag), attributes, children);

export const svg = (tag, attributes, ...children) =>
  filled(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

// Changes only what differs, so that focus, selection, scrolling and opened details survive an update.
export function show(target, ...children) {
  patchChildren(target, html('div', {}, children));
}

function patchChildren(old, fresh) {
  const wanted = [...fresh.childNodes];
  const keys = new Set(wanted.map(key));
  for (const child of [...old.childNodes]) {
    if (key(child) && !keys.has(key(child))) {
      child.remove();
    }
  }
  wanted.forEach((child, index) => {
    bringForward(old, index, key(child));
    const there = old.childNodes[index];
    if (there?.nodeName === child.nodeName && key(there) === key(child)) {
      patch(there, child);
    } else {
      old.insertBefore(child, there ?? null);
    }
  });
  while (old.childNodes.length > wanted.length) {
    old.lastChild.remove();
  }
}

// Brings the child with a key to its new index. Moving an element would take its focus, so then the ones before it move instead.
function bringForward(parent, index, wanted) {
  let found = wanted && parent.childNodes[index];
  while (found && key(found) !== wanted) {
    found = found.nextSibling;
  }
  while (found && parent.childNodes[index] !== found) {
    const there = parent.childNodes[index];
    found.contains(document.activeElement) ? parent.append(there) : there.before(found);
  }
}

const key = node => node.dataset?.key;

function patch(old, fresh) {
  if (old.nodeType === Node.TEXT_NODE) {
    if (old.data !== fresh.data) {
      old.data = fresh.data;
    }
    return;
  }
  for (const name of old.getAttributeNames()) {
    if (name !== 'open' && !fresh.hasAttribute(name)) {
      old.removeAttribute(name);
    }
  }
  for (const {name, value} of fresh.attributes) {
    if (old.getAttribute(name) !== value) {
      old.setAttribute(name, value);
    }
  }
  patchChildren(old, fresh);
}

// Each level has a symbol and a label in addition to its color.
export const SIGNS = {ok: '✓', note: 'i', unknown: '?', warning: '!', failure: '✕'};

export const mark = level => html('span', {class: 'mark', 'data-level': level, role: 'img', 'aria-label': level}, SIGNS[level]);

export const hint = (...text) => html('p', {class: 'hint'}, text);

// Creates a box that scrolls on its own, also by keyboard, so that the page never scrolls sideways.
export const scroller = (label, content, kind = '') =>
  html('div', {class: `scroller ${kind}`, tabindex: 0, role: 'group', 'aria-label': label}, content);

// Each cell carries the name of its column, which a phone shows instead of the table's head.
export const table = (label, heads, rows) => scroller(label, html('table', {},
  html('thead', {}, html('tr', {}, heads.map(head => html('th', {scope: 'col'}, head)))),
  html('tbody', {}, rows.map(([name, ...cells]) =>
    html('tr', {}, html('th', {scope: 'row'}, name),
      cells.map((cell, index) => html('td', {'data-label': heads[index + 1]}, cell)))))));

export const command = text => text && html('div', {class: 'command'},
  html('code', {}, text), html('button', {type: 'button', 'data-copy': ''}, 'Copy'));

// Browsers allow clipboard access only on HTTPS and localhost. Elsewhere the command is selected.
document.addEventListener('click', async ({target}) => {
  if (target.matches('[data-copy]')) {
    const code = target.previousElementSibling;
    getSelection().selectAllChildren(code);
    try {
      await navigator.clipboard.writeText(code.textContent);
      target.textContent = 'Copied';
    } catch {
      target.textContent = document.execCommand('copy') ? 'Copied' : 'Selected';
    }
  }
  if (target.matches('[data-close]')) {
    target.closest('dialog').close();
  }
});
