@import dev.mainstay.operator.web.StatusView
@import dev.mainstay.operator.web.StatusView.Fact
@param StatusView view
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="refresh" content="30">
<title>Mainstay: control plane</title>
@raw
<style>
  :root { color-scheme: light dark; --line: #8884; --good: #1a7f37; --bad: #cf222e; --unknown: #6e7781; }
  @media (prefers-color-scheme: dark) { :root { --good: #57ab5a; --bad: #f47067; --unknown: #909dab; } }
  body { font: 16px/1.5 system-ui, sans-serif; max-width: 64rem; margin: 0 auto; padding: 1rem; }
  h1 { font-size: 1.4rem; margin: 0; }
  h2 { font-size: 1.1rem; margin: 2rem 0 .5rem; }
  p { margin: .25rem 0; }
  .nodes { display: grid; gap: 1rem; grid-template-columns: repeat(auto-fit, minmax(15rem, 1fr)); }
  .node { border: 2px solid var(--line); border-radius: .5rem; padding: .75rem 1rem; }
  .node.holder { border-color: var(--good); }
  .node h3 { margin: 0; font-size: 1.05rem; }
  .vip { display: inline-block; background: var(--good); color: Canvas; border-radius: 1rem; padding: 0 .6rem; overflow-wrap: anywhere; }
  dl { display: grid; grid-template-columns: max-content 1fr; gap: 0 .75rem; margin: .5rem 0 0; }
  dd { margin: 0; overflow-wrap: anywhere; }
  .good { color: var(--good); }
  .bad { color: var(--bad); font-weight: 600; }
  .unknown { color: var(--unknown); }
  ol { list-style: none; margin: 0; padding: 0 0 0 1rem; border-left: 2px solid var(--line); }
  .steps { list-style: decimal; padding-left: 2rem; border: 0; }
  .steps pre { white-space: pre-wrap; overflow-wrap: anywhere; user-select: all; }
  li { margin: .5rem 0; }
  .bar { height: .4rem; min-width: 2px; background: var(--bad); border-radius: .2rem; }
  .bar.planned { background: var(--good); }
  pre { overflow-x: auto; border: 1px solid var(--line); border-radius: .5rem; padding: 1rem; font-size: .85rem; }
</style>
@endraw
</head>
<body>
<h1>Control plane</h1>
<p class="unknown">${view.seenFrom()}</p>@if(!view.warning().isEmpty())
<p class="bad">${view.warning()}</p>@endif

<h2>Virtual IPs</h2>
@if(view.addresses().isEmpty())
<p>This replica has found no active ControlPlaneEndpoint.</p>
@endif
@for(var address : view.addresses())
<p><strong>${address.address()}</strong> (${address.endpoint()}) <span class="${address.answer().mark().style()}">${address.answer().text()}</span></p>
@for(var remark : address.remarks())
<p class="bad">${remark}</p>
@endfor
@endfor

<h2>Nodes</h2>
<div class="nodes">
@for(var node : view.nodes())
<section class="node ${node.holds().isEmpty() ? "" : "holder"}">
<h3>${node.name()}</h3>
@for(var address : node.holds())
<span class="vip">${address}</span>
@endfor
<dl>
<dt>virtual IP</dt><dd class="${node.role().mark().style()}">${node.role().text()}</dd>
<dt>HAProxy</dt><dd class="${node.loadBalancers().mark().style()}">${node.loadBalancers().text()}</dd>
<dt>API server</dt><dd class="${node.apiServer().mark().style()}">${node.apiServer().text()}</dd>
<dt>etcd</dt><dd class="${node.etcd().mark().style()}">${node.etcd().text()}</dd>
<dt>safe to stop</dt><dd class="${node.mayGoDown().mark().style()}">${node.mayGoDown().text()}</dd>
</dl>
</section>
@endfor
</div>
<p>${view.mayGoDown()}</p>

<h2>etcd</h2>
@for(var etcd : view.etcd())
<p><strong>${etcd.name()}</strong> <span class="${etcd.state().mark().style()}">${etcd.state().text()}</span>: ${etcd.summary()}</p>
<p>Fault tolerance (additional members that can fail): <span class="${etcd.tolerance().mark().style()}">${etcd.tolerance().text()}</span></p>@if(etcd.backup() != null)
<p>Newest backup: ${etcd.backup()}</p>@endif@if(etcd.restore() != null)
<p>Last restore: ${etcd.restore()}</p>@endif@for(var line : etcd.drains())
<p>Drain guard: ${line}</p>@endfor
@if(etcd.spacePlan() != null)
<p class="bad">${etcd.spacePlan().summary()}</p>
<ol class="steps">
@for(var step : etcd.spacePlan().steps())
<li>${step.text()}@if(step.command() != null)<pre>${step.command()}</pre>@endif</li>
@endfor
</ol>
@endif
@endfor
@if(!view.services().isEmpty())
<h2>Addresses of Services</h2>
@for(var row : view.services())
<p><strong>${row.address()}</strong> (${row.pool()}) <span class="${row.holders() == null ? "unknown" : row.good() ? "good" : "bad"}">${row.holderText()}</span>: ${String.join(", ", row.services())}</p>
@endfor
@endif
<h2>Recent failovers and switchovers</h2>
@if(view.moves().isEmpty())
<p>No move and no outage since this replica started.</p>
@else
<ol>
@for(var entry : view.moves())
<li><time>${entry.time()}</time> <strong>${entry.move().what()}</strong> ${entry.move().address()}: ${entry.move().nodes()}, ${entry.outage()}${entry.move().woken()}
<div class="bar ${entry.move().planned() ? "planned" : ""}" style="width: ${entry.share()}%"></div></li>
@endfor
</ol>
@endif

<h2>Full status as text</h2>
<pre>${view.text()}</pre>
</body>
</html>
