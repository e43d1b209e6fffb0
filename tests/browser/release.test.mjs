// SPDX-License-Identifier: Apache-2.0
// Goal: docs/index.html, the page that new users open first, begins with its tour. Its cluster is
// the one of the commit that it names, so the page changes only when `./dev release` writes it.
// Method: extract the module from the page and run the demo, whose fingerprint is in the README of
// that commit. Read the tour in a headless Chromium, and in Firefox if the variable FIREFOX names
// it.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { Module } from "../../analysis/web/playground/src/module.js";

const hasBrowser = !!(process.env.FIREFOX || process.env.CHROMIUM);
const { Browser } = await import(process.env.FIREFOX ? "./firefox.mjs" : "./browser.mjs");
const root = join(dirname(fileURLToPath(import.meta.url)), "..", "..");
const file = join(root, "docs", "index.html");
const text = readFileSync(file, "utf8");
const part = (id) => new RegExp(`<script type="[^"]*" id="${id}">(.*?)</script>`, "s").exec(text)[1];
const { release } = JSON.parse(part("opening"));
const module = new WebAssembly.Module(gunzipSync(Buffer.from(part("module"), "base64")));
const play = (scenario, seed) => new Module(module).call("run", scenario, seed).split(" ")[0];
let browser;

before(async () => { if (hasBrowser) browser = await Browser.start(); });
after(() => browser?.close());

test("its cluster has the fingerprint that it names", () => {
  assert.equal(play(release.demo.scenario, release.demo.seed), release.demo.fingerprint);
});

test("its commit has that fingerprint, too", (context) => {
  const readme = spawnSync("git", ["-C", root, "show", `${release.commit}:README.md`], { encoding: "utf8" });
  if (readme.status !== 0) return context.skip("the commit is not in this checkout");
  assert.ok(readme.stdout.includes(`fingerprint ${release.demo.fingerprint}`), "the README of the commit has another one");
});

test("the planner, to which it links when it is published, is beside it", () => assert.ok(existsSync(join(root, "docs", "planner.html"))));

test("it is no larger than a photograph", () => assert.ok(text.length <= 4e6, `${text.length} bytes`));

for (const [width, height] of [[1400, 900], [400, 800]]) {
  test(`it begins with the tour at ${width} pixels`, { skip: !hasBrowser && "no browser" }, async () => {
    const page = await browser.open(file, { width, height });
    const says = (text) => page.until(`document.querySelector("#say").textContent.includes(${JSON.stringify(text)})`, 60_000);
    await says("A waiter sends an order");
    await page.key("ArrowRight");
    await page.key("ArrowRight");
    await says("Now pull the plug");
    await page.key("ArrowRight");
    await says("All twelve orders are gone");
    assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), "the page is wider than the window");
    assert.deepEqual(await page.trouble(), []);
    await page.close();
  });
}
