using System.IO.Hashing;
using FlameEdge.Fuzzing.Inputs;

namespace FlameEdge.Fuzzing.Running;

/// <summary>Keeps the shortest input of each kind of finding, so that a run goes on after a finding.</summary>
internal sealed class Findings(string folder)
{
    private readonly Dictionary<string, int> _shortest = new(StringComparer.Ordinal);

    /// <summary>Writes three files: the input of AFL++, the bytes that the parser got, and what happened.</summary>
    public void Add(string kind, string details, byte[] input, byte[] content)
    {
        if (_shortest.GetValueOrDefault(kind, int.MaxValue) <= input.Length)
        {
            return;
        }

        _shortest[kind] = input.Length;
        var name = Path.Combine(Directory.CreateDirectory(folder).FullName, $"{XxHash32.HashToUInt32(Parts.Bytes(kind)):x8}");
        File.WriteAllBytes($"{name}.input", input);
        File.WriteAllBytes($"{name}.content", content);
        File.WriteAllBytes($"{name}.txt", Parts.Bytes($"{kind}\n{details}\n"));
    }
}
