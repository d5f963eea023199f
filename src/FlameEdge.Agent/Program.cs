using FlameEdge.Agent;

VectorBuild.Start(args);
return await AgentHost.RunAsync(args);
