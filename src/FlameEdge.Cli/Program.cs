#if PAGE_INSIDE
FlameEdge.Files.StartupPages.Release();
FlameEdge.Cli.Verbs.ViewProgram.Inside = FlameEdge.View.PageProgram.RunAsync;
#endif
return await FlameEdge.Cli.FlameEdgeHost.RunAsync(args);
