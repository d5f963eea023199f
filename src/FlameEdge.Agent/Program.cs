using System.Runtime.CompilerServices;
using FlameEdge.Agent;
using FlameEdge.Hosting;

VectorBuild.Start(args);

// On the .NET runtime, the compiler's threads would wait for each other.
if (!RuntimeFeature.IsDynamicCodeCompiled)
{
    FreedMemory.UseOneHeap();
}

return await AgentHost.RunAsync(args);
