// Runs an action in three steps: requests its plan, shows the plan, and sends its seal back when the operator confirms.
import {byId, hint, html} from './dom.js';
import {isLoggedIn, logIn, post} from './login.js';

const dialog = byId('act');
const confirmation = byId('act-confirm');
// The request that the confirm button sends.
let pending;
// The number of the latest request. The response to an earlier one must not replace the plan that the operator is reading.
let turn = 0;

function showDialog(state, ...content) {
  dialog.dataset.state = state;
  confirmation.hidden = state !== 'plan';
  byId('act-text').replaceChildren(html('div', {}, content));
  if (!dialog.open) {
    dialog.showModal();
  }
  dialog.querySelector('[data-close]').focus();
}

const refusal = failure => html('p', {class: 'refusal'},
  failure.status ? failure.message : 'The node did not answer. Its systemd journal shows whether the action was performed.');

const list = lines => html('ul', {}, lines.map(line => html('li', {}, line)));

async function plan(path, parameters) {
  const own = ++turn;
  showDialog('waiting', hint('Checking the cluster…'));
  try {
    const {command, effects, undo, question, seal} = await post(path, parameters);
    if (own === turn && dialog.open) {
      pending = {path, parameters: {...parameters, seal, yes: question ? 1 : 0}};
      showDialog('plan',
        html('h3', {}, 'What will happen'), list(effects),
        html('h3', {}, 'How to undo it'), html('p', {}, undo),
        html('h3', {}, 'Equivalent shell command'), html('p', {}, html('code', {}, command)),
        question && html('div', {class: 'danger'}, html('p', {}, question),
          html('label', {}, html('input', {type: 'checkbox', required: ''}), ' Yes')));
    }
  } catch (failure) {
    if (failure.status === 401) {
      dialog.close();
      await logIn() && await plan(path, parameters);
    } else if (own === turn) {
      showDialog('refused', refusal(failure));
    }
  }
}

for (const form of document.querySelectorAll('[data-act]')) {
  form.addEventListener('submit', async event => {
    event.preventDefault();
    byId('act-title').textContent = form.querySelector('h3').textContent;
    if (isLoggedIn() || await logIn()) {
      await plan(`/quorate/acts/${form.dataset.act}`, Object.fromEntries(new FormData(form)));
    }
  });
}

dialog.querySelector('form').addEventListener('submit', async event => {
  event.preventDefault();
  showDialog('waiting', hint('In progress. The action continues if you close this dialog.'));
  try {
    showDialog('done', html('h3', {}, 'Done'), list((await post(pending.path, pending.parameters)).lines));
  } catch (failure) {
    showDialog('refused', refusal(failure));
  }
});
