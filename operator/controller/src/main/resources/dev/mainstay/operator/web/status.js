
'use strict';
const PAUSE = 1500, PATIENCE = 10000;
const notice = document.getElementById('outdated');
let received = Date.now(), cause = '';

// Changes only what differs, so that selections, scrolling and opened details stay.
function update(shown, wanted) {
  if (shown.nodeType === Node.TEXT_NODE) {
    shown.data = wanted.data;
    return;
  }
  for (const name of ['class', 'value', 'start']) {
    if (wanted.hasAttribute(name)) shown.setAttribute(name, wanted.getAttribute(name));
    else shown.removeAttribute(name);
  }
  const old = [...shown.childNodes], next = [...wanted.childNodes];
  const same = (a, b) => a.nodeType === Node.ELEMENT_NODE && (a.id ? a.id === b.id : a.isEqualNode(b));
  next.forEach((child, index) => {
    old.splice(0, Math.max(0, old.findIndex(one => same(one, child)))).forEach(one => one.remove());
    const [first] = old;
    const fits = first?.nodeName === child.nodeName && first.id === child.id
      && (same(first, child) || !next.slice(index + 1).some(later => same(first, later)));
    if (!fits) shown.insertBefore(child, first ?? null);
    else if (!old.shift().isEqualNode(child)) update(first, child);
  });
  old.forEach(one => one.remove());
}

function judge() {
  const seconds = Math.abs(Date.now() - received) / 1000, outdated = seconds * 1000 > PATIENCE;
  document.body.className = outdated ? 'outdated' : 'current';
  notice.hidden = !outdated;
  if (outdated) {
    document.title = 'OUT OF DATE: Mainstay';
    notice.textContent = `This page is out of date: it is ${Math.round(seconds)} s old. ${cause}`;
  }
}

async function load() {
  const asked = Date.now();
  cause = 'Its node does not answer. Open the page of another control-plane node.';
  try {
    // Not the page's own address, which may have a password in it.
    const answer = await fetch(location.origin + location.pathname, {headers: {Accept: 'text/html'}, signal: AbortSignal.timeout(5000)});
    if (answer.ok) {
      const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
      update(document.querySelector('main'), page.querySelector('main'));
      document.title = page.title;
      received = asked;
    } else {
      cause = answer.status === 401 ? 'The password is no longer accepted. Reload the page.' : `Its node answers ${answer.status}.`;
    }
  } catch {
    // The page goes out of date, and says so.
  }
  judge();
  setTimeout(load, PAUSE);
}

judge();
setInterval(judge, 1000);
document.addEventListener('visibilitychange', judge);
setTimeout(load, PAUSE);
