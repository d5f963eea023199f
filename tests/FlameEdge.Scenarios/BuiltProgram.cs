namespace FlameEdge.Scenarios;

/// <summary>Finds programs that are built with the solution. A reference would copy half a gigabyte of libtorch.</summary>
internal static class BuiltProgram
{
    /// <summary>The path of a project's assembly, in the configuration of the tests.</summary>
    public static string Of(string project, string assembly)
    {
        var output = Path.GetRelativePath(Path.Combine(AppContext.BaseDirectory, "..", "..", ".."), AppContext.BaseDirectory);
        var program = Command.Repository(project, output, assembly);
        return File.Exists(program) ? program : throw new InvalidOperationException($"{program} is missing: build the solution first");
    }
}
