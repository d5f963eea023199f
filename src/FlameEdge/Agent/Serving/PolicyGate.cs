using FlameEdge.Agent.Configuration;
using FlameEdge.Control.Gates;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Serving;

/// <summary>Permanently blocks jobs and programs that the owner's policy does not allow.</summary>
internal sealed class PolicyGate(AgentPolicy policy) : IWorkGate
{
    public WorkHold? Judge(JobSpec job, WorkerPlan worker)
    {
        var program = job.Graph.Roles.First(role => role.Name == worker.Role).Program;
        return !AgentPolicy.Allows(policy.Jobs, job.Name.Value)
                ? new WorkHold($"the gateway's policy does not allow the job '{job.Name}'", IsForGood: true)
            : !AgentPolicy.Allows(policy.Programs, program)
                ? new WorkHold($"the gateway's policy does not allow the program '{program}'", IsForGood: true)
            : null;
    }
}
