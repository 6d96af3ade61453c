// Logs root in and out. The ticket is stored in a cookie, as in Proxmox VE. The CSRF token, which changes need, stays in this tab.
import {byId} from './dom.js';

const TOKEN = 'CSRFPreventionToken';
const COOKIE = 'path=/; Secure; SameSite=Strict';
const dialog = byId('login');
const form = dialog.querySelector('form');

export const isLoggedIn = () => sessionStorage.getItem(TOKEN) !== null;

// Sends a POST request and returns the data of the response. An error response is thrown, with its HTTP status.
export async function post(path, parameters) {
  const response = await fetch(`api2/json${path}`, {
    method: 'POST', headers: {[TOKEN]: sessionStorage.getItem(TOKEN) ?? ''}, body: new URLSearchParams(parameters),
  });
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
    document.cookie = `PVEAuthCookie=${encodeURIComponent(login.ticket)}; ${COOKIE}`;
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
  document.cookie = `PVEAuthCookie=; max-age=0; ${COOKIE}`;
  sessionStorage.removeItem(TOKEN);
  changed();
});

byId('logout').hidden = !isLoggedIn();
