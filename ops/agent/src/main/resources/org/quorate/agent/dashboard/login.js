// Logs root in and out. The ticket stays in this tab, and is sent in a header. A browser would send a cookie to every HTTPS service with
// this host name, whatever its port.
import {byId} from './dom.js';

const TICKET = 'ticket';
const TOKEN = 'CSRFPreventionToken';
const dialog = byId('login');
const form = dialog.querySelector('form');

export const isLoggedIn = () => sessionStorage.getItem(TICKET) !== null;

// Returns the headers that authenticate a request.
export const credentials = () => isLoggedIn()
  ? {Authorization: `PVEAuthCookie=${encodeURIComponent(sessionStorage.getItem(TICKET))}`, [TOKEN]: sessionStorage.getItem(TOKEN)}
  : {};

// Sends a POST request and returns the data of the response. An error response is thrown, with its HTTP status.
export async function post(path, parameters) {
  const response = await fetch(`api2/json${path}`, {method: 'POST', headers: credentials(), body: new URLSearchParams(parameters)});
  const {data, message, errors} = await response.json();
  if (!response.ok) {
    const details = Object.entries(errors ?? {}).map(([name, text]) => `${name}: ${text}`);
    throw Object.assign(new Error([message, ...details].join('\n')), {status: response.status});
  }
  return data;
}

// Shows the login dialog, and resolves to whether the login succeeded.
export function logIn() {
  byId('login-failure').textContent = '';
  dialog.returnValue = '';
  dialog.showModal();
  return new Promise(resolve => dialog.addEventListener('close', () => {
    form.reset();
    resolve(dialog.returnValue === 'done');
  }, {once: true}));
}

function changed() {
  byId('logout').hidden = !isLoggedIn();
  document.dispatchEvent(new Event('login-changed'));
}

form.addEventListener('submit', async event => {
  event.preventDefault();
  const button = form.querySelector('.primary');
  button.disabled = true;
  try {
    const login = await post('/access/ticket', new FormData(form));
    sessionStorage.setItem(TICKET, login.ticket);
    sessionStorage.setItem(TOKEN, login[TOKEN]);
    dialog.close('done');
    changed();
  } catch (refusal) {
    byId('login-failure').textContent = refusal.message;
    form.elements.password.select();
  }
  button.disabled = false;
});

byId('logout').addEventListener('click', () => {
  // The service also accepts the cookie of pveproxy.
  document.cookie = 'PVEAuthCookie=; max-age=0; path=/; Secure; SameSite=Strict';
  sessionStorage.removeItem(TICKET);
  sessionStorage.removeItem(TOKEN);
  changed();
});

// A plain link would not send the ticket.
for (const link of document.querySelectorAll('footer a')) {
  link.addEventListener('click', async event => {
    if (isLoggedIn()) {
      event.preventDefault();
      const response = await fetch(link.href, {headers: credentials()});
      location.assign(URL.createObjectURL(new Blob([await response.text()], {type: 'text/plain; charset=utf-8'})));
    }
  });
}

byId('logout').hidden = !isLoggedIn();
