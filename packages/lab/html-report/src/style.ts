/** The style sheet of all reports. Faults have the console's colour. On a narrow screen, a table's row wraps, and its cells show `data-label`. */
export const STYLE = `
:root{color-scheme:light dark;--bg:#fbfbfa;--card:#fff;--ink:#1d2126;--faint:#66707b;--rule:#e3e6e9;--good:#2f9e6e;--bad:#d2453d;--mid:#bd7f0f;--fault:#8b5fbf;--fault-text:#7446ab;
--c0:#2a78c6;--c1:#d98324;--c2:#7d8f1f;--c3:#c8463f;--c4:#2f9e6e;--c5:#b0589a;--c6:#7a8592;--c7:#3aa6b0}
@media (prefers-color-scheme:dark){:root{--bg:#14171a;--card:#1c2024;--ink:#e6e9ec;--faint:#98a2ad;--rule:#30363d;--good:#45b98a;--bad:#ef6a61;--mid:#e6b04a;--fault:#b394e0;--fault-text:#c3a9ea;
--c0:#62a8ee;--c1:#f0a550;--c2:#b3c655;--c3:#f0716a;--c4:#45b98a;--c5:#d985c3;--c6:#98a2ad;--c7:#5cc5cf}}
*{box-sizing:border-box}
body{margin:0;background:var(--bg);color:var(--ink);font:15px/1.5 system-ui,-apple-system,'Segoe UI',sans-serif}
main{max-width:1040px;margin:0 auto;padding:16px 20px 60px;overflow-wrap:break-word}
.brand{margin:0 0 22px;padding-bottom:12px;border-bottom:1px solid var(--rule)}.brand span{margin-left:8px;color:var(--faint);font-size:13px}
h1{font-size:26px;margin:0;display:flex;gap:4px 14px;align-items:center;flex-wrap:wrap;overflow-wrap:anywhere}
h2{font-size:17px;margin:34px 0 10px}h3{font-size:15px;margin:18px 0 4px}
section.card{background:var(--card);border:1px solid var(--rule);border-radius:10px;padding:14px 16px;overflow-x:auto}
.badge{font-size:14px;padding:3px 12px;border-radius:99px;color:#fff;background:var(--mid)}
.badge.passed{background:var(--good)}.badge.failed{background:var(--bad)}
.faint{color:var(--faint)}.lead{margin:8px 0 18px;max-width:80ch}
.figures{display:grid;grid-template-columns:repeat(auto-fit,minmax(150px,1fr));gap:10px;margin:16px 0}
.figures div{background:var(--card);border:1px solid var(--rule);border-radius:10px;padding:10px 14px}
.figures b{display:block;font-size:20px;font-variant-numeric:tabular-nums}.figures span{color:var(--faint);font-size:13px}
table{border-collapse:collapse;width:100%;font-variant-numeric:tabular-nums}
th,td{text-align:left;padding:6px 10px 6px 0;border-bottom:1px solid var(--rule);vertical-align:top}
th{font-weight:600;color:var(--faint);font-size:13px}tr:last-child td{border-bottom:0}
td.cell,th.cell{text-align:center}
.held,.yes{color:var(--good);font-weight:600}.broken,.no{color:var(--bad);font-weight:600}.unchecked{color:var(--faint)}
.plot{padding:0 20px 0 70px}.plot>svg{display:block;width:100%;overflow:visible}.plot svg svg{overflow:visible}.plot p{margin:6px 0 0;font-size:12px}
.grid{stroke:var(--rule);stroke-width:1}.tick{fill:var(--faint);font-size:11px}
.shade{fill:var(--fault);opacity:.16}.shade.warning{fill:var(--mid)}.line{vector-effect:non-scaling-stroke;fill:none;stroke-width:1.8;stroke-linejoin:round;stroke-linecap:round}
rect.good{fill:var(--good)}rect.bad{fill:var(--bad)}rect.fault{fill:var(--fault)}rect.middling{fill:var(--mid)}
${[0, 1, 2, 3, 4, 5, 6, 7].map((n) => `.line.c${n}{stroke:var(--c${n})}rect.c${n}{fill:var(--c${n})}i.c${n}{background:var(--c${n})}`).join('')}
.legend{margin:2px 0 4px 70px;display:flex;gap:2px 16px;flex-wrap:wrap;font-size:12px;color:var(--faint)}
.legend i{display:inline-block;width:10px;height:10px;border-radius:3px;margin-right:6px}
pre{margin:0;white-space:pre-wrap;overflow-wrap:anywhere;font:12.5px/1.5 ui-monospace,'SF Mono',Consolas,monospace}code{font:13px ui-monospace,Consolas,monospace}
a{color:var(--c0)}.result{white-space:nowrap}.reason{overflow-wrap:anywhere}
details summary{cursor:pointer;font-weight:600}main>details{margin-top:14px}
.story{max-height:460px;overflow-y:auto}.story td{padding-block:2px;overflow-wrap:anywhere}.story td:not(:last-child){white-space:nowrap}.warned{color:var(--mid);font-weight:600}.fault{color:var(--fault-text);font-weight:600}
@media screen and (max-width:760px){main{padding-inline:14px}section.card{padding-inline:12px}section.card section.card{padding:0;border:0}
.plot{padding:0 14px 0 62px}.card .card .plot{padding-left:74px}.legend{margin-left:0}.tick.minor{display:none}
table,tbody{display:block}tr{display:flex;flex-wrap:wrap;gap:2px 14px;padding:7px 0;border-bottom:1px solid var(--rule)}tr:last-child{border:0}
tr:has(>th:not([colspan])),td:empty{display:none}main table tr>:is(th,td):nth-child(n){min-width:0;max-width:100%;padding:0;border:0;text-align:left;white-space:normal;overflow-wrap:anywhere}
td.lead-cell,td.reason{flex-basis:100%}td[data-label]::before{content:attr(data-label) ' ';color:var(--faint);font-size:12px;font-weight:400}}
@media print{section.card{break-inside:avoid}}
`
