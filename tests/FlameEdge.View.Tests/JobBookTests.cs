using FlameEdge.Collaborative.Roles;
using FlameEdge.Control.Jobs;
using FlameEdge.Hosting;
using FlameEdge.Rounds;
using FlameEdge.View.Jobs;

namespace FlameEdge.View.Tests;

/// <summary>What the page remembers of a job.</summary>
public class JobBookTests
{
    private static readonly DateTimeOffset s_noon = OpenPage.Noon;

    [Fact]
    public void Rounds_of_a_long_job_stay_few_and_reach_from_its_start_to_its_end()
    {
        var book = new RoundBook();
        for (var round = 1; round <= 20_000; round++)
        {
            book.Take(Round(round), s_noon.AddSeconds(round), round);
        }

        var kept = book.Since(0);

        Assert.InRange(kept.Count, RoundBook.MaxRounds / 4, RoundBook.MaxRounds);
        Assert.Equal((1, 20_000), (kept[0].Round, kept[^1].Round));
        Assert.Equal(
            Enumerable.Range(20_000 - RoundBook.Detailed + 2, RoundBook.Detailed - 1),
            kept.TakeLast(RoundBook.Detailed - 1).Select(static round => round.Round)
        );
        Assert.True(kept.Zip(kept.Skip(1)).Max(static pair => pair.Second.Round - pair.First.Round) < 200);
    }

    [Fact]
    public void A_new_run_replaces_the_rounds_and_an_old_message_does_not()
    {
        var book = new RoundBook();
        book.Take(Round(8), s_noon, 1);
        book.Take(Round(3), s_noon.AddHours(-1), 2);
        Assert.Equal([8], book.Since(0).Select(static round => round.Round));

        book.Take(Round(1), s_noon.AddSeconds(1), 3);

        Assert.Equal([1], book.Since(0).Select(static round => round.Round));
        Assert.Equal(3, book.Begun);
    }

    [Fact]
    public void A_partial_score_is_marked_and_never_replaces_the_whole_one_of_its_round()
    {
        var book = new RoundBook();
        book.Take(Round(1) with { Coverage = new(3, 3) }, s_noon, 1);

        book.Take(Round(1) with { Accuracy = 1, Coverage = new(1, 3) }, s_noon, 2);
        book.Take(Round(2) with { Accuracy = 1, Coverage = new(1, 3) }, s_noon, 3);

        Assert.Equal([(0.5, null), (1, " of 1 of 3 trainers")], book.Since(0).Select(static round => (round.Accuracy, round.Coverage)));
    }

    [Fact]
    public void Verdicts_name_the_workers_that_the_brief_report_leaves_out()
    {
        var book = new RoundBook();
        book.Take(
            new VerdictsEvent(
                "verdicts",
                1,
                [
                    new() { Worker = "a", Verdict = Verdict.Counted },
                    new()
                    {
                        Worker = "b",
                        Verdict = Verdict.Refused,
                        Reason = "too large",
                    },
                ]
            ),
            1
        );
        book.Take(Round(1), s_noon, 2);

        var round = Assert.Single(book.Since(0));

        Assert.Equal((0.5, "a", "too large"), (round.Accuracy, Assert.Single(round.CountedNames!), Assert.Single(round.Others!).Reason));
    }

    [Fact]
    public void Requests_for_whole_models_that_bring_nothing_have_no_row()
    {
        var book = new HelpBook();
        var version = 0;
        for (var number = 1u; number <= 15; number++)
        {
            var site = number % 2 == 0 ? "site_0" : "site_1";
            var asked = new CanoeEvent
            {
                Event = "request",
                Site = site,
                Batch = 0,
                Request = number,
                Peer = "site_2",
                WholeModel = true,
            };
            var sent = new CanoeEvent
            {
                Event = "sent",
                Site = "site_2",
                Batch = 0,
                Request = number,
                Peer = site,
                Bytes = number == 9 ? 700 : 0,
            };
            book.Take(asked, default, ++version);
            book.Take(sent, default, ++version);
        }

        Assert.Equal([("site_1", 700)], book.Since(0).Select(static row => (row.Site, row.Bytes ?? -1)));
    }

    [Fact]
    public void A_lent_model_and_its_verdict_leave_the_row_of_a_packet_as_it_is()
    {
        CanoeEvent step = new()
        {
            Event = "received",
            Site = "site_0",
            Batch = 0,
            Peer = "site_1",
            Request = 1,
        };
        var book = new HelpBook();
        book.Take(step with { Bytes = 300, Content = "aa" }, s_noon, 1);
        book.Take(step with { Event = "verdict", Content = "aa", Classes = ["leak"], Accepted = true }, s_noon, 2);
        book.Take(step with { Bytes = 4000, Content = "bb" }, s_noon, 3);
        book.Take(step with { Event = "verdict", WholeModel = true, Accepted = false }, s_noon, 4);

        Assert.True(book.Since(0)[0] is { Bytes: 300, IsUsed: true, Classes: ["leak"] });
    }

    [Fact]
    public void An_answer_that_is_reported_before_its_request_is_one_row_with_it()
    {
        var book = new HelpBook();
        book.Take(
            new()
            {
                Event = "sent",
                Site = "site_2",
                Batch = 0,
                Peer = "site_0",
                Request = 7,
                Bytes = 500,
            },
            s_noon,
            1
        );
        book.Take(
            new()
            {
                Event = "request",
                Site = "site_0",
                Batch = 0,
                Request = 7,
                Classes = ["leak"],
            },
            s_noon,
            2
        );

        var help = Assert.Single(book.Since(0));

        Assert.Equal(("leak", 500, s_noon), (Assert.Single(help.Classes), help.Bytes, help.Answered));
    }

    [Fact]
    public void A_request_for_help_is_followed_to_what_it_changed()
    {
        var book = new HelpBook();
        foreach (
            var (version, step) in new CanoeEvent[]
            {
                new()
                {
                    Event = "request",
                    Site = "site_0",
                    Batch = 5,
                    Request = 1,
                    Classes = ["worn bearing"],
                },
                new()
                {
                    Event = "score",
                    Site = "site_0",
                    Batch = 5,
                    Accuracy = 0.5,
                },
                new()
                {
                    Event = "sent",
                    Site = "site_2",
                    Batch = 5,
                    Peer = "site_0",
                    Request = 1,
                    Bytes = 500,
                    Content = "aa",
                },
                new()
                {
                    Event = "received",
                    Site = "site_0",
                    Batch = 6,
                    Peer = "site_2",
                    Request = 1,
                    Bytes = 500,
                    Content = "aa",
                },
                new()
                {
                    Event = "verdict",
                    Site = "site_0",
                    Batch = 6,
                    Peer = "site_2",
                    Content = "aa",
                    Classes = ["worn bearing"],
                    Accepted = true,
                    Gain = 0.4,
                },
                new()
                {
                    Event = "score",
                    Site = "site_0",
                    Batch = 26,
                    Accuracy = 0.9,
                },
            }.Index()
        )
        {
            book.Take(step, s_noon, version + 1);
        }

        var help = Assert.Single(book.Since(0));

        Assert.Equal(("site_0", "site_2", 500, true, 0.5, 0.9), (help.Site, help.Helper, help.Bytes, help.IsUsed, help.Before, help.After));
        Assert.Equal(["worn bearing"], help.Classes);
    }

    [Fact]
    public void Placing_many_workers_is_one_event()
    {
        var book = new EventBook();
        for (var worker = 0; worker < 200; worker++)
        {
            book.Take(
                new("first", "controller", s_noon)
                {
                    Change = new()
                    {
                        Event = "place",
                        Worker = $"trainer_{worker}",
                        To = "press-1",
                    },
                },
                worker + 1
            );
        }

        book.Take(
            new("first", "controller", s_noon)
            {
                Change = new()
                {
                    Event = "phase",
                    State = JobPhase.Failed,
                    Why = "no data",
                },
            },
            201
        );

        Assert.Equal(
            [("200 workers were given to agents.", false), ("The job has failed: no data.", true)],
            book.Since(0).Select(static row => (row.Text, row.IsProblem))
        );
    }

    private static RoundNotice Round(int number) =>
        new(number, 20_000, RoundOutcome.Completed, 0.5, 1, 1, 1, 1, 1, 2, [new("b", Verdict.Refused)]);
}
