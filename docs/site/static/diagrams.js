// Replaces Mermaid code blocks with diagrams. Their own background keeps them readable in the dark theme.
const nodes = document.querySelectorAll(".highlight-mermaid");
for (const node of nodes) {
  node.textContent = node.querySelector("pre").textContent;
  node.style.cssText = "background: white; padding: 1em; text-align: center";
}
mermaid.initialize({ startOnLoad: false, theme: "neutral" });
mermaid.run({ nodes });
