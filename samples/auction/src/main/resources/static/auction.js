const ATTEMPTS = 30;
const currency = new Intl.NumberFormat("en", { style: "currency", currency: "EUR" });
const euros = (cents) => currency.format(cents / 100);
const $ = (id) => document.getElementById(id);
const pause = () => new Promise((resume) => setTimeout(resume, 1000));
const user = () => $("user").value || "guest";
const wallet = () => `wallets/${encodeURIComponent(user())}`;

let selected; // the auction on screen: its path, its state and its event source
let listed;
let messageTimer;

function element(name, ...children) {
  const created = document.createElement(name);
  created.append(...children);
  return created;
}

function notify(text) {
  $("message").textContent = text;
  clearTimeout(messageTimer);
  messageTimer = setTimeout(() => $("message").replaceChildren(), 6000);
}

/** Sends a request, and repeats it with the same idempotency key while its outcome is unknown. */
async function request(path, method = "GET", body = undefined) {
  const headers = { "Content-Type": "application/json", "Idempotency-Key": crypto.randomUUID() };
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const response = await fetch(path, { method, headers, body: JSON.stringify(body) }).catch(() => undefined);
    const text = await response?.text().catch(() => undefined);
    if (text !== undefined && response.status < 500) {
      const reply = text && JSON.parse(text);
      if (response.ok) return reply;
      throw new Error(reply.detail ?? reply.title);
    }
    await pause();
  }
  throw new Error("The service is not responding. Your request may still take effect.");
}

const row = (bid) => element("tr", ...[bid.number, bid.bidder, euros(bid.cents)].map((text) => element("td", text)));

function render() {
  const { lot, best, endsAt, closed, events } = selected;
  $("auction").hidden = !lot;
  $("welcome").hidden = !!lot;
  if (!lot) return;
  const seconds = Math.max(0, Math.ceil((Date.parse(endsAt) - Date.now()) / 1000));
  $("title").textContent = lot.title;
  $("seller").textContent = `Offered by ${lot.seller}`;
  $("leader").textContent = best ? `${closed ? "Sold to" : "Highest bid, by"} ${best.bidder}` : "No bids";
  $("price").textContent = euros(best?.cents ?? 0);
  $("countdown").textContent = closed ? "Ended" : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
  $("countdown").classList.toggle("urgent", !closed && seconds <= 30);
  $("connection").textContent = events.readyState === EventSource.OPEN ? "Live" : "Connecting…";
  $("bid").hidden = $("connection").hidden = closed;
}

/** Applies the events after the auction's position. */
function follow(auction) {
  if (auction !== selected) return;
  const events = (auction.events = new EventSource(`${auction.path}/events?after=${auction.position.text}`));
  const on = (name, apply) => events.addEventListener(name, (event) => {
    auction.position.text = event.lastEventId;
    apply(JSON.parse(event.data));
    render();
  });
  on("Accepted", (bid) => {
    Object.assign(auction, { best: bid, endsAt: bid.endsAt });
    $("live-bids").prepend(row(bid));
  });
  on("Closed", () => (auction.closed = true));
  events.addEventListener("casty-reset", select);
  // A browser reconnects after a lost connection, but not after an error status such as a load balancer's 503.
  events.onerror = () => events.readyState === EventSource.CLOSED && pause().then(() => follow(auction));
}

async function select() {
  selected?.events?.close();
  const auction = (selected = { path: `auctions/${location.hash.slice(1)}` });
  $("live-bids").replaceChildren();
  $("earlier-bids").replaceChildren();
  if (!location.hash) return;
  Object.assign(auction, await request(auction.path));
  follow(auction);
  render();
  // Later bids arrive as events.
  const count = auction.best?.number ?? 0;
  const bids = await request(`${auction.path}/bids`);
  if (auction === selected) $("earlier-bids").replaceChildren(...bids.slice(0, count).reverse().map(row));
}

async function showList() {
  const found = await request(`auctions?q=${encodeURIComponent($("search").value)}`);
  const contents = JSON.stringify([found, location.hash]);
  if (contents === listed) return; // keeps the keyboard focus
  listed = contents;
  $("auctions").replaceChildren(...found.map(({ id, listing: { title, cents, closed } }) => {
    const link = element("a", title, element("small", `${cents ? euros(cents) : "No bids"} · ${closed ? "ended" : "open"}`));
    link.href = `#${encodeURIComponent(id)}`;
    link.ariaCurrent = link.hash === location.hash;
    return link;
  }));
}

async function showWallet() {
  const { available, holds } = await request(wallet());
  $("available").textContent = euros(available);
  $("reserved").textContent = euros(Object.values(holds).reduce((sum, cents) => sum + cents, 0));
}

function onSubmit(id, action) {
  $(id).onsubmit = (event) => {
    event.preventDefault();
    event.submitter.disabled = true;
    action($(id).elements).finally(() => (event.submitter.disabled = false));
  };
}

onSubmit("bid", async (fields) => {
  const bid = await request(`${selected.path}/bids`, "POST", { bidder: user(), cents: Math.round(fields.euros.value * 100) });
  notify(`Your bid of ${euros(bid.cents)} was accepted.`);
});
onSubmit("sell", async (fields) => {
  const id = crypto.randomUUID();
  await request(`auctions/${id}`, "PUT", { seller: user(), title: fields.lot.value, seconds: fields.minutes.value * 60 });
  $("sell").reset();
  location.hash = id;
});
$("top-up").onclick = async () => {
  await request(`${wallet()}/top-ups`, "POST", { cents: 10_000 });
  notify("The money arrives as soon as the payment provider confirms it.");
};
$("search").oninput = showList;
addEventListener("hashchange", select);
addEventListener("unhandledrejection", (event) => notify(event.reason.message));

select();
setInterval(render, 500);
for (;;) {
  await Promise.allSettled([showList(), showWallet(), pause()]);
}
