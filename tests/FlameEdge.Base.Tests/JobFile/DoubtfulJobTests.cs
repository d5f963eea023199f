using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.JobFile;

/// <summary>Jobs that Flame accepts although a part of them has nothing to do: they are accepted with a note, and the rest works.</summary>
public class DoubtfulJobTests
{
    public static TheoryData<string, string, string, string[]> Rows =>
        new()
        {
            {
                "\"na\": [ \"d-2\", \"d-3\" ], ",
                "",
                "channel 'param': group 'na' has no 't' in this job, so its role 'm' is left out",
                ["t d-0 eu", "t d-1 eu", "m eu default", "a default"]
            },
            {
                "[ \"d-2\", \"d-3\" ], ",
                "[ \"d-2\", \"d-2\", \"d-3\" ], ",
                "role 't': the dataset 'd-2' is given twice; one worker learns from it",
                ["t d-2 na", "t d-3 na", "t d-0 eu", "t d-1 eu", "m eu default", "m na default", "a default"]
            },
            {
                "\"groupBy\": \"default\" }",
                "\"groupBy\": \"default\" }, { \"name\": \"log\", \"pair\": [ \"t\", \"a\" ], \"funcTags\": { \"t\": [ \"report\" ], \"a\": [ \"listen\" ] } }",
                "channel 'log': no included program knows the function tag 'report' of role 't'; nothing is sent for it",
                [
                    "t d-2 na default",
                    "t d-3 na default",
                    "t d-0 eu default",
                    "t d-1 eu default",
                    "m eu default",
                    "m na default",
                    "a default default",
                ]
            },
            {
                "\"roles\": [",
                "\"roles\": [ { \"name\": \"other\", \"isDataConsumer\": true, \"datasets\": {}, \"groupAssociation\": [ { \"spare\": \"default\" } ] },",
                "role 'other' learns from data but has no datasets; it is left out, and with it channel 'spare'",
                ["t d-2 na", "t d-3 na", "t d-0 eu", "t d-1 eu", "m eu default", "m na default", "a default"]
            },
        };

    [Theory]
    [MemberData(nameof(Rows))]
    public void It_is_accepted_with_a_note_and_the_rest_stays(string text, string change, string note, string[] workers)
    {
        var original = JobTexts
            .ThreeTiers.ReplaceLineEndings("\n")
            .Replace(
                "\"channels\": [",
                change.Contains("spare", StringComparison.Ordinal)
                    ? "\"channels\": [ { \"name\": \"spare\", \"pair\": [ \"other\", \"a\" ] },"
                    : "\"channels\": [",
                StringComparison.Ordinal
            );
        Assert.Contains(text, original, StringComparison.Ordinal);

        var (job, found) = JobTexts.Read(original.Replace(text, change, StringComparison.Ordinal), Programs.BuiltIn);

        Assert.True(job is not null, string.Join('\n', found.All));
        Assert.Contains(found.Notes, line => line.Contains(note, StringComparison.Ordinal));
        Assert.Equal(workers.Order(), JobTexts.Lines(Expansion.Expand(job)).Order());
    }
}
