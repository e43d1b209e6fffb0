// SPDX-License-Identifier: Apache-2.0
// Goal: somebody who does not know Kafka can follow the tour of the playground, with a mouse, with keys and on a phone,
// and a teacher can send the address of each of its parts. Method: read it in a headless Chromium, and in Firefox if the
// variable FIREFOX names it. The numbers come from the cluster in the page.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";

const { Browser } = await import(process.env.FIREFOX ? "./firefox.mjs" : "./browser.mjs");
const folder = mkdtempSync(join(tmpdir(), "faultline-tour-"));
const file = join(folder, "page.html");
const questions = JSON.parse(readFileSync(join(dirname(fileURLToPath(import.meta.url)), "../../scenarios/stories/stories.json"), "utf8"));
let browser;

before(async () => {
  execFileSync(process.env.FAULTLINE, ["playground", "-o", file]);
  browser = await Browser.start();
});
after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

const clickOn = async (page, selector) => {
  const place = await page.evaluate(`(() => {
    const element = document.querySelector(${JSON.stringify(selector)});
    element.scrollIntoView({ block: "nearest" });
    const { x, y, width, height } = element.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  })()`);
  await page.click(...place);
};
const says = (page, text) => page.until(`document.querySelector("#say").textContent.includes(${JSON.stringify(text)})`, 60_000);
const count = (page, selector) => page.evaluate(`document.querySelectorAll(${JSON.stringify(selector)}).length`);
const fits = async (page) => assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), "the page is wider than the window");

for (const [width, height] of [[1400, 900], [400, 800]]) {
  test(`the tour shows what was lost, why, and what would have saved it, at ${width} pixels`, async () => {
    const page = await browser.open(file, { width, height, hash: "#order" });
    await says(page, "A waiter sends an order");
    await page.until(`document.querySelector(".speech").textContent === "“Got it.”"`);
    await clickOn(page, "#next");
    await clickOn(page, "#next");
    await says(page, "Now pull the plug");
    assert.equal(await count(page, "#books .memory [data-is=memory]"), 12);
    await clickOn(page, ".plug");
    await page.until(`document.querySelectorAll(".blackout .memory [data-is=fading]").length === 12`);
    await says(page, "The power is back. All twelve orders are gone.");
    assert.equal(await count(page, "#books .memory [data-is=lost]"), 12);
    await clickOn(page, "#next");
    await says(page, "orders that nobody has on record");
    await page.until(`document.querySelectorAll("#rail [data-is=orphan]").length === 12`);
    await clickOn(page, "#next");
    await says(page, "only meant “it’s in memory.”");
    await fits(page);
    await clickOn(page, "#next");
    await says(page, "What would have saved the orders?");

    await clickOn(page, "#choices button:nth-child(1)");
    await says(page, "Pull the plug again");
    await clickOn(page, "#next");
    await page.until(`document.querySelectorAll(".blackout .disk [data-is=disk]").length === 12`);
    await says(page, "Nothing is lost");
    assert.equal(await count(page, "#books .disk [data-is=disk]"), 12);
    assert.equal(await count(page, "#books .memory [data-is=memory]"), 12);  // read from the disk again
    await clickOn(page, "#choices button:nth-child(2)");
    await says(page, "Pull one plug");
    await clickOn(page, ".book:nth-child(1) .plug");
    await says(page, "another order book takes over. Nothing is lost.");
    await fits(page);
    await clickOn(page, "#choices button:nth-child(3)");
    await clickOn(page, "#next");  // without waiting for the orders
    await says(page, "All twelve orders are gone again");
    assert.equal(await count(page, "#books .memory [data-is=lost]"), 36);
    await clickOn(page, "#next");
    await page.until(`document.querySelectorAll("#results strong").length === 4`);
    assert.deepEqual(await page.evaluate(`[...document.querySelectorAll("#results strong")].map((one) => one.textContent)`),
      ["12 of 12 lost", "nothing lost", "nothing lost", "12 of 12 lost"]);
    await fits(page);

    await clickOn(page, `.doors a[href="#play"]`);  // the cluster as it was left
    await page.until(`document.querySelectorAll(".broker").length === 3 && document.querySelector("#loss").textContent.startsWith("12 ")`, 60_000);
    assert.deepEqual(await page.trouble(), []);
    await page.close();
  });
}

test("a copy without power changes nothing, and the keys go on and back", async () => {
  const page = await browser.open(file, { width: 1400, height: 900, hash: "#three" });
  await says(page, "Pull one plug");
  await clickOn(page, ".book:nth-child(3) .plug");
  await says(page, "The other two books still have every order. Nothing is lost.");
  await page.key("ArrowRight");
  await says(page, "Three order books again");
  await page.key("ArrowLeft");
  await says(page, "Nothing is lost.");
  assert.equal(await page.evaluate("location.hash"), "#three");
  await page.close();
});

test("a step that needs others can be opened by its address", async () => {
  const page = await browser.open(file, { width: 400, height: 800, hash: "#why" });
  await says(page, "Nothing had reached the disk");
  assert.equal(await count(page, "#books .memory [data-is=lost]"), 12);
  await page.close();
});

test("a reader who skips the tour sees its results", async () => {
  const page = await browser.open(file, { width: 400, height: 800, hash: "#end" });
  await page.until(`document.querySelectorAll("#results .bad").length === 2`, 60_000);
  await says(page, "These were real runs.");
  await page.close();
});

test("a click while the page is loading counts", async () => {
  const page = await browser.open(file, { width: 1400, height: 900, hash: "#order" });
  await page.evaluate("(() => { window.isOld = true; setTimeout(() => location.reload()); })()");
  await page.until(`!window.isOld && document.querySelector("#skip")`);
  await page.evaluate(`document.querySelector('#controls a[href="#play"]').click()`);
  await page.until(`document.body.dataset.ready === "1"`, 60_000);
  await page.until(`document.body.dataset.view === "play" && parseFloat(document.querySelector("#clock").textContent) > 1`, 60_000);
  await page.close();
});

test("a question has an address, and a wrong answer gets the right one", async () => {
  const { title, right, answers } = questions.find(({ file }) => file === "lonely-leader.json");
  const page = await browser.open(file, { width: 1400, height: 900, hash: "#question=7" });
  assert.equal(await page.evaluate(`document.querySelector("#question h1").textContent`), title);
  await page.evaluate(`(() => { document.querySelector("#speed").value = "30"; })()`);
  await clickOn(page, `#question .answers button:nth-child(${1 + (right === 0 ? 1 : 0)})`);
  await page.evaluate(`(() => { document.querySelector("#speed").value = "30"; })()`);
  await page.until(`document.querySelector("#next-step")?.click() ?? document.querySelector(".reason b")`, 60_000);
  const reason = await page.evaluate(`document.querySelector(".reason").textContent`);
  assert.ok(reason.startsWith(`The answer is “${answers[right]}”. `), reason);
  assert.match(reason, /\d+ acknowledged records are lost/);
  await page.close();
});

test("a run has an address, too", async () => {
  const page = await browser.open(file, { width: 1400, height: 900 });
  await page.until(`parseFloat(document.querySelector("#clock").textContent) > 3`, 60_000);
  await clickOn(page, `[aria-label="Cut power: b1"]`);
  await page.until(`document.querySelector(".broker").dataset.state === "dark"`);
  await page.key("w");
  await page.until(`document.querySelector("#ending a[href]")`, 60_000);
  const hash = await page.evaluate(`document.querySelector("#ending a[href]").hash`);
  await page.close();
  const other = await browser.open(file, { width: 1400, height: 900, hash });
  await other.until(`document.querySelector(".broker").dataset.state === "dark"`, 60_000);
  assert.deepEqual(await other.trouble(), []);
  await other.close();
});

test("an address without a readable scenario says so", async () => {
  const page = await browser.open(file, { width: 1400, height: 900, hash: "#scenario=broken" });
  await page.until(`document.querySelector("#note").textContent === "The address is incomplete: its scenario cannot be read."`);
  await page.close();
});

test("without acks, nothing counts as acknowledged", async () => {
  const page = await browser.open(file, { width: 1400, height: 900 });
  await clickOn(page, `[name="acks"][value="0"] + span`);
  await page.until(`document.querySelector("#writers .hears").textContent.startsWith("acks=0")`, 60_000);
  await page.until(`parseFloat(document.querySelector("#clock").textContent) > 3`, 60_000);
  const counts = await page.evaluate(`Object.fromEntries([...document.querySelectorAll("#writers dl div")].map((one) => [one.lastChild.textContent, one.firstChild.textContent]))`);
  assert.equal(counts.acked, "0");
  assert.ok(Number(counts["no answer"]) > 3);
  await page.close();
});
