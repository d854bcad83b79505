// Labels each table cell with its column, so that the style sheet can stack the cells on a phone, and keeps short values on one line.
for (const table of document.querySelectorAll("main table")) {
  const columns = [...table.querySelectorAll("thead th")].map((header) => header.textContent);
  table.classList.toggle("stacked", columns.length > 2);
  for (const cell of table.querySelectorAll("tbody td")) {
    if (columns[cell.cellIndex]) cell.dataset.column = columns[cell.cellIndex];
    cell.classList.toggle("short", cell.textContent.length <= 8);
  }
}

// Two columns usually fit on a phone, but long identifiers can push the second one off the screen.
function stackOverflowingTables() {
  const tables = [...document.querySelectorAll("main table")].filter((table) => table.offsetWidth > table.parentElement.clientWidth + 1);
  for (const table of tables) table.classList.add("stacked");
}
stackOverflowingTables();
addEventListener("resize", stackOverflowingTables);
