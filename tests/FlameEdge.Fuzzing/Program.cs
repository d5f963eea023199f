using FlameEdge.Fuzzing.Running;
using FlameEdge.Fuzzing.Targets;

// `./test long fuzz` calls these steps. A parser is given as its target and its number there.
// FOLDER holds its seeds, the inputs that AFL++ keeps, and its findings.
Instrumentation.Begin();
switch (args)
{
    case ["targets"]:
        Console.WriteLine(string.Join('\n', AllTargets.Names));
        return 0;
    case ["seeds", var repository]:
        Environment.CurrentDirectory = repository;
        return SeedCheck.Run();
    case ["shares", var target, var seconds]:
        var shares = AllTargets.Of(target).Select(static parser => parser.Share).ToList();
        Console.WriteLine(string.Join('\n', shares.Select(share => Math.Ceiling(double.Parse(seconds) * share / shares.Sum()))));
        return 0;
    case ["instrument", var copy, "edges" or "blocks"]:
        Instrumentation.Apply(copy, namesBlocks: args[2] == "blocks");
        return 0;
    case ["seed", var target, var number, var folder]:
        new ParserFolder(folder).Fill(ParserOf(target, number));
        return 0;
    case ["fuzz", var target, var number, var folder]:
        new ParserRun(ParserOf(target, number), new(folder), "findings").ServeAfl();
        return 0;
    case ["replay", var target, var number, var folder]:
        Console.WriteLine(Replay.Run(ParserOf(target, number), new(folder)));
        return 0;
    case ["try", var target, var number, var folder, var file]:
        var run = new ParserRun(ParserOf(target, number), new(folder), "open");
        var input = File.ReadAllBytes(file);
        File.WriteAllBytes(Path.Combine(folder, "tried.content"), run.ContentOf(input));
        run.Try(input);
        return 0;
    default:
        Console.Error.WriteLine("Start this program with ./test long fuzz.");
        return 2;
}

static Parser ParserOf(string target, string number) => AllTargets.Of(target)[int.Parse(number)];
