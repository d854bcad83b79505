// Renders fenced "mermaid" blocks, and renders them again when the theme changes. Mermaid is large, so only pages with diagrams load it.
(() => {
  /** A diagram shrinks to fit the page, but not below this scale; then it scrolls. */
  const SMALLEST_SCALE = 0.55;

  const diagrams = [...document.querySelectorAll("code.language-mermaid")].map((code) => ({
    text: code.textContent,
    element: code.parentElement,
  }));
  if (diagrams.length === 0) return;

  let renderedDark;
  let count = 0;

  async function render() {
    const dark = document.documentElement.classList.contains("navy");
    if (dark === renderedDark) return;
    const first = renderedDark === undefined;
    renderedDark = dark;
    mermaid.initialize({
      startOnLoad: false,
      suppressErrorRendering: true,
      theme: dark ? "dark" : "neutral",
      fontFamily: getComputedStyle(document.body).fontFamily,
      // Narrow columns with wrapped labels let four participants fit on a phone.
      sequence: { wrap: true, width: innerWidth > 620 ? 220 : 120, height: 45, actorMargin: 20, diagramMarginX: 10, mirrorActors: false },
    });
    for (const diagram of diagrams) {
      const element = await draw(diagram.text);
      diagram.element.replaceWith(element);
      diagram.element = element;
    }
    // The diagrams have moved the heading that the link pointed to.
    if (first) document.querySelector(":target")?.scrollIntoView();
  }

  async function draw(text) {
    try {
      const element = Object.assign(document.createElement("div"), { className: "diagram" });
      element.innerHTML = (await mermaid.render(`diagram-${count++}`, text)).svg;
      const svg = element.firstElementChild;
      svg.style.minWidth = `${svg.viewBox.baseVal.width * SMALLEST_SCALE}px`;
      return element;
    } catch (error) {
      return Object.assign(document.createElement("pre"), { className: "diagram-error", textContent: `${error.message}\n\n${text}` });
    }
  }

  const script = Object.assign(document.createElement("script"), { src: `${path_to_root}mermaid/mermaid.min.js` });
  script.addEventListener("load", () => {
    let rendering = render();
    new MutationObserver(() => (rendering = rendering.then(render))).observe(document.documentElement, { attributeFilter: ["class"] });
  });
  document.head.append(script);
})();
