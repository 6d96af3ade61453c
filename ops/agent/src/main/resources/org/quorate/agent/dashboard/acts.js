// Runs an action in three steps: requests its plan, shows the plan, and sends its seal back when the operator confirms.
import {byId, hint, html} from './dom.js';
import {isLoggedIn, logIn, post} from './login.js';

const dialog = byId('act');
const confirmation = byId('act-confirm');
// The label of the dialog's main button in each state that has one, and what that button does.
const LABELS = {choice: 'Preview', plan: 'Confirm', refused: 'Preview again'};
let proceed;
// The number of the latest request. The response to an earlier one must not replace the plan that the operator is reading.
let turn = 0;

function showDialog(state, ...content) {
  dialog.dataset.state = state;
  confirmation.hidden = !LABELS[state];
  confirmation.textContent = LABELS[state] ?? '';
  byId('act-text').replaceChildren(html('div', {}, content));
  if (!dialog.open) {
    dialog.showModal();
  }
  dialog.querySelector(state === 'choice' ? 'input' : '[data-close]').focus();
}

function showRefusal(request, failure, ifUnanswered) {
  turn++;
  byId('act-title').textContent = request.title;
  proceed = () => plan(request);
  showDialog('refused', html('p', {class: 'refusal'}, failure.status ? failure.message : `The node did not answer. ${ifUnanswered}`));
}

const list = lines => html('ul', {}, lines.map(line => html('li', {}, line)));

async function plan(request) {
  const own = ++turn;
  showDialog('waiting', hint('Checking the cluster…'));
  try {
    const {command, effects, undo, question, seal} = await post(`/quorate/acts/${request.act}`, request.parameters);
    if (own === turn && dialog.open) {
      proceed = () => perform(request, {seal, yes: question ? 1 : 0});
      showDialog('plan',
        html('h3', {}, 'What will happen'), list(effects),
        html('h3', {}, 'How to undo it'), html('p', {}, undo),
        html('h3', {}, 'Equivalent shell command'), html('p', {}, html('code', {}, command)),
        question && html('div', {class: 'danger'}, html('p', {}, question),
          html('label', {}, html('input', {type: 'checkbox', required: ''}), ' Yes')));
    }
  } catch (failure) {
    if (own !== turn || !dialog.open) {
      return;
    }
    if (failure.status === 401) {
      dialog.close();
      await logIn() && await plan(request);
    } else {
      showRefusal(request, failure, 'Nothing was changed.');
    }
  }
}

async function perform(request, consent) {
  const own = ++turn;
  showDialog('waiting', hint('In progress. The action continues if you close this dialog.'));
  try {
    const {lines} = await post(`/quorate/acts/${request.act}`, {...request.parameters, ...consent});
    if (own === turn) {
      showDialog('done', html('h3', {}, 'Done'), list(lines));
    }
  } catch (failure) {
    // A failure is shown even if the operator has gone on to another action, which may rely on this one.
    showRefusal(request, failure, 'Its systemd journal shows whether the action was performed.');
  }
}

// Asks for the one parameter that a button cannot know.
function choose(request) {
  const {name, legend, options} = request.choice;
  turn++;
  proceed = form => plan({...request, parameters: {...request.parameters, [name]: new FormData(form).get(name)}});
  showDialog('choice', html('fieldset', {}, html('legend', {}, legend), options.map(([value, label, doubt]) =>
    html('label', {}, html('input', {type: 'radio', name, value, required: ''}), html('span', {}, label, doubt && html('small', {}, doubt))))));
}

async function begin(request) {
  if (isLoggedIn() || await logIn()) {
    byId('act-title').textContent = request.title;
    request.choice ? choose(request) : await plan(request);
  }
}

for (const form of document.querySelectorAll('[data-act]')) {
  form.addEventListener('submit', event => {
    event.preventDefault();
    begin({title: form.querySelector('h3').textContent, act: form.dataset.act, parameters: Object.fromEntries(new FormData(form))});
  });
}

document.addEventListener('click', ({target}) => {
  if (target.matches('[data-request]')) {
    begin({title: target.ariaLabel, ...JSON.parse(target.dataset.request)});
  }
});

// "Confirm" takes the place of "Preview", so the second half of a double click would confirm a plan that nobody has read.
confirmation.addEventListener('click', event => event.detail > 1 && event.preventDefault());

dialog.querySelector('form').addEventListener('submit', event => {
  event.preventDefault();
  proceed(event.target);
});
