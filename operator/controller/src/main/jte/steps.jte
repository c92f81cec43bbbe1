@import dev.mainstay.operator.etcd.recovery.RecoveryStep
@import java.util.List
@param List<RecoveryStep> steps
@param int first
<ol start="${first}">
@for(var step : steps)
<li>${step.text()}@if(!step.commands().isEmpty())<pre>${step.commands().strip()}</pre>@endif</li>
@endfor
</ol>
