using CsCheck;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Diagnostics;
using FlameEdge.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>Renamed and removed classes, as sites exchange them.</summary>
public sealed class ClassChangeTests
{
    private static readonly string[] s_names = ["ok", "leak", "Öl", "belt"];
    private static readonly Gen<string?> s_name = Gen.Int[0, s_names.Length].Select(static at => s_names.ElementAtOrDefault(at));
    private static readonly Gen<ClassChange[]> s_changes = Gen.Select(s_name, s_name, Gen.Int[0, 5])
        .Where(static (from, to, _) => from != to)
        .Array[0, 12]
        .Select(static all => all.Select(static (one, at) => new ClassChange($"id{at}", one.Item3, one.Item1, one.Item2)).ToArray());

    [Fact]
    public void A_message_carries_all_corrections() =>
        s_changes
            .Select(Gen.UInt)
            .Seeded()
            .Sample(
                static (changes, count) =>
                {
                    var bytes = CorrectionsMessage.Write(new(new(changes), new Dictionary<string, uint> { ["Öl"] = count }));

                    var read = CorrectionsMessage.Read(new(bytes));

                    Assert.Equal(changes, read.Changes.All);
                    Assert.Equal(count, read.TakenBack["Öl"]);
                    Assert.Throws<PayloadException>(() => CorrectionsMessage.Read(new(bytes[..(int)(count % bytes.Length)])));
                }
            );

    [Fact]
    public void The_order_of_arrival_changes_no_name_and_a_present_name_is_final() =>
        s_changes
            .Seeded()
            .Sample(static changes =>
            {
                var one = Of(changes);
                var other = Of(changes.Reverse());

                Assert.Equal(s_names.Select(one.NameOf), s_names.Select(other.NameOf));
                Assert.Equal("ok", one.NameOf("ok"));
                Assert.All(s_names.Select(one.NameOf).OfType<string>(), name => Assert.Equal(name, one.NameOf(name)));
            });

    [Theory]
    [InlineData("strap", 1)]
    [InlineData("bearing", 1)]
    [InlineData(null, 0)]
    public void A_borrowed_specialist_follows_its_class(string? name, double share)
    {
        var site = TestSite.Knowing(1, 0);
        site.Borrow(TestSite.Knowing(0, 30));

        site.Rows.Correct(Of([new("a", 1, "leak", name)]));
        site.Work();

        Assert.DoesNotContain("leak", site.Rows.Classes);
        Assert.Equal(share, site.ShareOf(name ?? "leak", Compressor.Leak), 0.03);
    }

    [Fact]
    public void A_removed_class_frees_its_place()
    {
        var site = new TestSite(1);
        for (var number = 0; number < 20; number++)
        {
            Assert.Single(site.Site.Classes.Add([$"fault {number}"]));
            site.Rows.Correct(Of([new("a", 1, $"fault {number}", null)]));
        }

        Assert.Equal(TestSite.Classes, site.Rows.Classes);
    }

    private static LabelCorrections Of(IEnumerable<ClassChange> changes) =>
        LabelCorrections.None with
        {
            Changes = changes.Aggregate(ClassChanges.None, static (all, one) => all.With(one)),
            Named = ["ok"],
        };
}
