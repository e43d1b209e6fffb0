// SPDX-License-Identifier: Apache-2.0
// Goal: a colour or mark means the same in all tabs of the playground, and no link is dead: in a downloaded file, in a published
// folder, or in a notebook's frame. Method: a headless Chromium, or Firefox if the variable FIREFOX names it, compares the
// legends and follows every link.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

const { Browser } = await import(process.env.FIREFOX ? "./firefox.mjs" : "./browser.mjs");
const folder = mkdtempSync(join(tmpdir(), "faultline-tabs-"));
const file = join(folder, "index.html");
let text;
let browser;

before(async () => {
  execFileSync(process.env.FAULTLINE, ["playground", "-o", file]);
  text = readFileSync(file, "utf8").replace(/(id="opening">).*?(<\/script>)/s, '$1{"release":{"commit":"0123456789"}}$2');
  writeFileSync(file, text);
  browser = await Browser.start();
});
after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

// Runs in the page. Returns the selectors of the rules that use a colour.
function usersOf(colour) {
  const within = (rules) => [...rules].flatMap((rule) => [rule, ...within(rule.cssRules ?? [])]);
  return within(document.styleSheets[0].cssRules).filter((rule) => rule.selectorText && rule.style.cssText.includes(`var(--${colour}`))
    .map((rule) => rule.selectorText);
}

test("each colour is used only for its meaning", async () => {
  const page = await browser.open(file);
  const meanings = { memory: /\.cache$|\.flight$|\.slip \.sheet$/, disk: /disk/, lost: /lost|ghosts|#loss|orphan|bad/, read: /read|cooking|held|position/ };
  for (const [colour, meaning] of Object.entries(meanings)) {
    const users = await page.evaluate(`(${usersOf})("${colour}")`);
    assert.ok(users.length > 0, colour);
    assert.deepEqual(users.filter((selector) => !meaning.test(selector)), [], colour);
  }
  await page.close();
});

// Runs in the page. Returns the text of each entry of the legend about groups, with the fill and shape of its sample.
function legends() {
  return [...document.querySelectorAll("#group-legend i")].map((sample) => {
    const style = ["::before", "::after"].map((part) => getComputedStyle(sample, part)).find(({ content }) => content !== "none") ?? getComputedStyle(sample);
    const look = ["backgroundColor", "backgroundImage", "borderTopStyle", "clipPath"].map((name) => style[name]);
    return { meaning: sample.parentElement.textContent.trim().split(/[ ,:]/)[0], text: sample.parentElement.textContent, look: look.join(" ") };
  });
}

test("entries of the legend look the same only if they mean the same", async () => {
  const page = await browser.open(file);
  const entries = await page.evaluate(`(${legends})()`);
  assert.ok(entries.length > 5);
  for (const one of entries)
    assert.deepEqual(entries.filter((other) => other.look === one.look && other.meaning !== one.meaning).map((other) => other.text), [], one.text);
  await page.close();
});

test("each link of a downloaded page opens a part of that page", async () => {
  const page = await browser.open(file, { hash: "#question=2" });
  const links = new Set(await page.evaluate(`[...document.links].map((link) => link.getAttribute("href"))`));
  assert.deepEqual([...links].filter((link) => !link.startsWith("#")), []);
  assert.ok(links.delete("#planner"));
  await page.evaluate(`document.querySelector('#controls [href="#planner"]').click()`);
  assert.match(await page.evaluate(`document.querySelector("dialog[open]").textContent`), /faultline layout page/);
  await page.evaluate(`document.querySelector("dialog[open]").close()`);
  for (const link of links) {
    const view = link === "#questions" ? "course" : /^#(groups|play|question)/.exec(link)?.[1] ?? "tour";
    await page.evaluate(`new Promise((done) => { addEventListener("hashchange", () => done(), { once: true }); location.hash = "${link}"; })`);
    assert.equal(await page.evaluate("document.body.dataset.view"), view, link);
  }
  assert.deepEqual(await page.trouble(), []);
  await page.close();
});

test("a downloaded page says that its address does not work for others", async () => {
  const page = await browser.open(file, { hash: "#groups=keys&ms=0" });
  await page.evaluate(`document.getElementById("group-link").click()`);
  await page.until(`document.getElementById("group-note").textContent.includes("not on a web server")`);
  await page.close();
});

test("in a notebook's frame, the tabs stay in the frame", async () => {
  const notebook = join(folder, "notebook.html");
  writeFileSync(notebook, `<!doctype html><meta charset="utf-8"><body data-ready="1"><iframe width="1200" height="800" srcdoc="${text.replaceAll("&", "&amp;").replaceAll('"', "&quot;")}"></iframe>`);
  const page = await browser.open(notebook);
  const inner = "frames[0]?.document";
  await page.until(`${inner}?.body?.dataset.ready`);
  for (const view of ["groups", "play"]) {
    await page.evaluate(`${inner}.querySelector('a[href="#${view}"]').click()`);
    await page.until(`${inner}.body?.dataset.view === "${view}"`, 10_000);
  }
  assert.deepEqual(await page.trouble(), []);
  await page.close();
});

// This test comes last, because Firefox reports its request as trouble of all later pages.
test("a published page links to the planner beside it", async (context) => {
  const server = createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(text));
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  context.after(() => server.close().closeAllConnections());
  const site = `http://127.0.0.1:${server.address().port}/docs`;
  const forward = join(folder, "forward.html");
  writeFileSync(forward, `<!doctype html><meta charset="utf-8"><body data-ready="1"><a href="${site}/index.html">open</a>`);
  const page = await browser.open(forward);
  await page.evaluate("document.links[0].click()");
  // An evaluation fails if the navigation interrupts it.
  const loaded = () => page.until(`location.protocol === "http:" && document.body?.dataset.ready`);
  await loaded().catch(loaded);
  assert.deepEqual(await page.evaluate(`[...document.links].filter((link) => link.text.startsWith("Your own Kafka")).map((link) => link.href)`),
    Array(3).fill(`${site}/planner.html`));
  await page.close();
});
