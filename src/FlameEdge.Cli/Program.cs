#if PAGE_INSIDE
FlameEdge.Agent.VectorBuild.Start(args);
FlameEdge.Files.StartupPages.Release();
FlameEdge.Cli.Verbs.ViewProgram.Inside = FlameEdge.View.PageProgram.RunAsync;
#endif

// On the .NET runtime, the compiler's threads would wait for each other.
if (!System.Runtime.CompilerServices.RuntimeFeature.IsDynamicCodeCompiled)
{
    FlameEdge.Hosting.FreedMemory.UseOneHeap();
}

FlameEdge.Diagnostics.Utf8Console.WidenOutput();
return await FlameEdge.Cli.FlameEdgeHost.RunAsync(args);
