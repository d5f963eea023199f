using CsCheck;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Journal;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Journal;

/// <summary>How the journal is stored and read.</summary>
public sealed class AgentJournalTests : IAsyncDisposable
{
    private readonly TestClock _time = new(new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero));
    private readonly FullDiskStore _state = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private IBlobStore Files => _state.BlobsOf(new("live-journal_0"));

    public ValueTask DisposeAsync() => _state.DisposeAsync();

    [Fact]
    public Task Each_stored_entry_is_read_once_after_any_kills_full_disks_and_jumps_of_the_clock() =>
        Gen.Select(Gen.Int[0, 5], Gen.Int[0, 120], Gen.Int[-30, 30])
            .List[1, 25]
            .Seeded()
            .SampleAsync(
                async steps =>
                {
                    await using var disk = new FullDiskStore();
                    var journal = new AgentJournal(disk, _time);
                    var added = new List<JournalEntry>();
                    var stored = 0;
                    foreach (var (fault, count, hours) in steps)
                    {
                        var entries = Notes(count).ConvertAll(entry => entry with { Time = entry.Time.AddHours(hours) });
                        disk.RefusesCommits = fault == 0;
                        disk.RefusesBlobs = fault <= 1;
                        added.AddRange(entries);
                        Assert.True(await Record.ExceptionAsync(() => WriteAsync(journal, entries)) is null or StateException);
                        stored = fault == 0 ? stored : added.Count;
                        journal = fault is 1 or 2 ? new(disk, _time) : journal;
                    }

                    var expected = added.Take(stored).Select(static (entry, index) => entry with { Number = index }).ToList();
                    var pages = await new AgentJournal(disk, _time).PagesAsync();
                    Assert.Equal(expected, pages.Entries());
                    Assert.All(pages, static page => Assert.Null(page.LostUntil));
                    Assert.Equal(
                        added
                            .Select(static (entry, index) => entry with { Number = index })
                            .Where(entry => entry.Device == "d-7" && entry.Time >= _time.GetUtcNow().AddHours(-12)),
                        (await journal.PagesAsync("plant", "d-7", 0.5)).Entries()
                    );
                },
                iter: 15,
                threads: 1
            );

    [Fact]
    public async Task Entries_last_400_days_and_their_files_go_after_that()
    {
        var journal = new AgentJournal(_state, _time);
        for (var day = 0; day < 500; day++)
        {
            await WriteAsync(journal, Notes(1));
            _time.Advance(TimeSpan.FromDays(1));
            await journal.TidyAsync(Stop);
        }

        var pages = await journal.PagesAsync();
        Assert.Equal(Enumerable.Range(100, 400), pages.Entries().Select(static entry => (int)entry.Number));
        Assert.All(pages, static page => Assert.Null(page.LostUntil));
        Assert.Equal(400, (await Files.ListAsync(Stop)).Count);
        Assert.Single(await _state.ListAsync(AgentJournal.Collection, Stop));
    }

    [Fact]
    public async Task A_start_with_a_date_years_ahead_deletes_nothing()
    {
        await WriteAsync(new(_state, _time), Notes(1000));

        await new AgentJournal(_state, new TestClock(_time.GetUtcNow().AddYears(10))).TidyAsync(Stop);

        Assert.Equal(1000, (await new AgentJournal(_state, _time).PagesAsync()).Entries().Count);
    }

    [Fact]
    public async Task A_full_journal_keeps_the_newest_entries_and_reports_the_loss()
    {
        var journal = new AgentJournal(_state, _time, maxBytes: 200_000);
        await WriteAsync(journal, Notes(2000));

        var pages = await journal.PagesAsync();

        Assert.Equal(3, (await Files.ListAsync(Stop)).Count);
        Assert.Equal(1999, pages.Entries()[^1].Number);
        Assert.Equal(_time.GetUtcNow(), pages[^1].LostUntil);
    }

    [Fact]
    public async Task A_damaged_file_costs_only_its_own_entries_and_is_reported()
    {
        var running = new AgentJournal(_state, _time);
        await WriteAsync(running, Notes(1000));
        await WriteAsync(running, Notes(1));
        await Files.DeleteAsync((await Files.ListAsync(Stop))[0], Stop);

        foreach (var pages in new[] { await running.PagesAsync(), await new AgentJournal(_state, _time).PagesAsync() })
        {
            Assert.InRange(pages.Entries().Count, 800, 850);
            Assert.Contains(pages, static page => page.LostUntil is not null);
        }
    }

    [Fact]
    public async Task Entries_that_find_no_room_while_the_disk_is_full_are_counted()
    {
        var journal = new AgentJournal(_state, _time);
        _state.RefusesCommits = true;
        await Assert.ThrowsAsync<StateException>(() => WriteAsync(journal, Notes(AgentJournal.MaxWaiting)));
        _state.RefusesCommits = false;

        await WriteAsync(journal, Notes(7));

        Assert.Equal("7 entries could not be stored; check the agent's disk", (await journal.PagesAsync()).Entries()[^1].Text);
    }

    [Fact]
    public async Task Entries_that_wait_for_the_disk_are_listed_and_dropped_ones_are_named()
    {
        var journal = new AgentJournal(_state, _time);
        await WriteAsync(journal, Notes(1));
        _state.RefusesCommits = true;
        await Assert.ThrowsAsync<StateException>(() => WriteAsync(journal, Notes(2)));
        var pages = await journal.PagesAsync();
        Assert.Equal([0, 1, 2], pages.Entries().Select(static entry => entry.Number));
        Assert.Null(pages[0].LostUntil);

        journal.Add(Notes(AgentJournal.MaxWaiting));
        journal.Add(Notes(1));

        Assert.NotNull(
            (
                await journal.ReadAsync(new(new("a"), "all", "all", default), new(TimeSpan.FromDays(1), "a1"), CancellationToken.None)
            ).LostUntil
        );
    }

    [Fact]
    public void A_request_is_read_as_it_was_written() =>
        Gen.Select(Gen.Int[1, 400 * 86_400], Gen.Long[0, long.MaxValue].Nullable(), Gen.Int[1, 5000])
            .Select(
                static (seconds, before, most) => new JournalRequest(TimeSpan.FromSeconds(seconds), "a1") { Before = before, Most = most }
            )
            .Seeded()
            .Sample(static request => JournalRequest.Read(CommandText.WordsOf(request.Text)) == request);

    [Theory]
    [InlineData("journal 7d")]
    [InlineData("journal 401d a1")]
    [InlineData("journal 7d before -1 a1")]
    [InlineData("journal 7d before 99999999999999999999 a1")]
    [InlineData("journal 7d most 0 a1")]
    [InlineData("journal 7d most 5001 a1")]
    public void Other_words_are_no_request(string text) => Assert.Null(JournalRequest.Read(CommandText.WordsOf(text)));

    private static async Task WriteAsync(AgentJournal journal, List<JournalEntry> entries)
    {
        journal.Add(entries);
        await journal.CommitAsync([], Stop);
        await journal.TidyAsync(Stop);
    }

    // Each takes about 330 bytes.
    private List<JournalEntry> Notes(int count) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(index => new JournalEntry("note", $"two\nlines, ü {new string('x', 200)}")
                {
                    Time = _time.GetUtcNow(),
                    Dataset = "plant",
                    Device = $"d-{index}",
                }),
        ];
}
