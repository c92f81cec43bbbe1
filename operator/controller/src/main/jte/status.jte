@import dev.mainstay.operator.web.HtmlPage
@import dev.mainstay.operator.web.StatusView
@param StatusView view
!{var top = view.headline();}
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${top.word()}: Mainstay</title>
<style>$unsafe{HtmlPage.STYLE}</style>
</head>
<body>
<noscript><p class="warning">Without JavaScript, this page is not updated. Reload it before you rely on it.</p></noscript>
<div id="outdated" role="alert" hidden></div>
<main>
<header id="verdict">
<h1 class="${top.mark().style()}">${top.word()}: ${top.verdict()}</h1>
@if(!top.also().isEmpty())
<p>Also: ${String.join(" ", top.also())}</p>
@endif
</header>
@if(!top.steps().isEmpty() || !top.further().isEmpty())
<section id="steps">
<h2>Next steps</h2>
@template.steps(steps = top.steps(), first = 1)
@if(!top.further().isEmpty())
<details id="further"><summary>The remaining steps</summary>
@template.steps(steps = top.further(), first = top.steps().size() + 1)
</details>
@endif
</section>
@endif
<section id="etcd">
<h2>etcd</h2>
@for(var etcd : view.etcd())
<div class="cards">
<div class="card"><h3>Quorum of ${etcd.name()}</h3>
<p class="${etcd.state().mark().style()}">${etcd.state().text()}</p>
<p>More members that can fail: <span class="${etcd.tolerance().mark().style()}">${etcd.tolerance().text()}</span></p>
<p>${etcd.summary()}</p>
</div>
<div class="card"><h3>Backups</h3>
<p class="${etcd.backups().mark().style()}">${etcd.backups().text()}</p>
@if(etcd.backup() != null)
<p>Newest: ${etcd.backup()}</p>
@endif
</div>
</div>
@if(etcd.restore() != null)
<p>Last restore: ${etcd.restore()}</p>
@endif
@for(var line : etcd.drains())
<p>Drain guard: ${line}</p>
@endfor
@endfor
</section>
<section id="addresses">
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
</section>
<section id="nodes">
<h2>Nodes</h2>
<div class="cards">
@for(var node : view.nodes())
<div class="card node ${node.holds().isEmpty() ? "" : "holder"}">
<h3>${node.name()}@if(node.cordoned()) <span class="warning">cordoned</span>@endif</h3>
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
</div>
@endfor
</div>
<p>${view.mayGoDown()}</p>
@for(var warning : view.warnings())
<p class="warning">${warning}</p>
@endfor
</section>
@if(!view.services().isEmpty())
<section id="services">
<h2>Addresses of Services</h2>
@for(var row : view.services())
<p><strong>${row.address()}</strong> (${row.pool()}) <span class="${row.holders() == null ? "unknown" : row.good() ? "good" : "bad"}">${row.holderText()}</span>: ${String.join(", ", row.services())}</p>
@endfor
</section>
@endif
<section id="moves">
<h2>Recent failovers and outages</h2>
@if(view.moves().isEmpty())
<p>No move and no outage since this replica started.</p>
@else
<ol class="moves">
@for(var entry : view.moves())
<li><time>${entry.time()}</time> <strong>${entry.move().what()}</strong> ${entry.move().address()}: ${entry.move().nodes()}, ${entry.outage()}${entry.move().woken()}
<progress class="${entry.move().planned() ? "planned" : "unplanned"}" max="100" value="${entry.share()}"></progress></li>
@endfor
</ol>
@endif
<p class="unknown">${view.seenFrom()}</p>
</section>
<details id="text"><summary>All details as text</summary>
<pre>@for(var line : view.text().lines().toList())<span>${line}${"\n"}</span>@endfor</pre>
</details>
</main>
<script>$unsafe{HtmlPage.SCRIPT}</script>
</body>
</html>
