using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using PuppeteerSharp;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>A page in Chromium, as a person uses it. A fault of its scripts fails the test.</summary>
/// <param name="window">Holds it, with its own cookies.</param>
/// <param name="page">Chromium's page.</param>
public sealed class Tab(IBrowserContext window, IPage page) : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _faults = new();

    /// <summary>Chromium's own view of it, for what this class lacks.</summary>
    public IPage Page => page;

    /// <summary>Opens another address.</summary>
    public async Task GoToAsync(Uri address)
    {
        page.PageError -= Note;
        page.PageError += Note;

        // Its streams never end, so nothing waits for a silent network.
        await page.GoToAsync(address.AbsoluteUri, WaitUntilNavigation.DOMContentLoaded);
    }

    /// <summary>Goes to another part of the page, such as <c>jobs=all</c>, as a link does.</summary>
    public Task GoToPartAsync(string part) => page.EvaluateExpressionAsync($"location.hash = '{part}'");

    /// <summary>Waits until a condition holds, written in JavaScript, such as <c>document.title === "FlameEdge"</c>.</summary>
    public async Task UntilAsync(string condition)
    {
        try
        {
            // A condition may name an element that is not there yet. Its error would count as a fault of the page.
            await page.WaitForExpressionAsync(
                $"(() => {{ try {{ return {condition}; }} catch {{ return false; }} }})()",
                new() { Timeout = (int)Seat.Bound.TotalMilliseconds, PollingInterval = 50 }
            );
        }
        catch (WaitTaskTimeoutException error)
        {
            throw new TimeoutException(
                $"Not so after {Seat.Bound.TotalSeconds:0} s: {condition}. Faults: {string.Join("; ", _faults)}. The page shows: "
                    + $"{await ReadAsync("document.body.innerText")}",
                error
            );
        }
    }

    /// <summary>Reads a text that an expression in JavaScript gives.</summary>
    public Task<string> ReadAsync(string expression) => page.EvaluateExpressionAsync<string>($"String({expression})");

    /// <summary>The text of the first element that fits, as a person sees it.</summary>
    public Task<string> TextAsync(string selector) =>
        ReadAsync($"document.querySelector({JsonSerializer.Serialize(selector)})?.innerText ?? ''");

    /// <summary>Waits until the first element that fits has exactly this text.</summary>
    public Task UntilTextAsync(string selector, string text) =>
        UntilAsync($"document.querySelector({JsonSerializer.Serialize(selector)})?.textContent === {JsonSerializer.Serialize(text)}");

    /// <summary>Presses a button or link that has this text, once it is there.</summary>
    public async Task PressAsync(string text)
    {
        var wanted = JsonSerializer.Serialize(text);
        var find =
            $"[...document.querySelectorAll('button, a, summary')].find(one => one.checkVisibility() && "
            + $"(one.querySelector('strong') ?? one).textContent.trim() === {wanted})";
        await UntilAsync($"{find} !== undefined");
        await page.EvaluateExpressionAsync($"{find}.click()");
    }

    /// <summary>Presses again while the page refuses it because the buttons have just moved.</summary>
    public Task PressUntilTakenAsync(Func<Task> press) =>
        Eventually.HoldsAsync(async () =>
        {
            await press();
            return !(await TextAsync("body")).Contains("The buttons have just moved", StringComparison.Ordinal);
        });

    /// <summary>Waits for the page's question, and answers it with yes. Returns its title.</summary>
    public async Task<string> ConfirmAsync()
    {
        await UntilAsync("document.querySelector('dialog[open]') !== null");
        var title = await TextAsync("dialog h2");

        // The question ignores presses just after it has appeared.
        await UntilAsync("(document.querySelector('dialog .sure')?.click(), document.querySelector('dialog') === null)");
        return title;
    }

    public async ValueTask DisposeAsync()
    {
        await window.CloseAsync();
        Assert.Empty(_faults);
    }

    private void Note(object? sender, PageErrorEventArgs error) => _faults.Enqueue(error.Message);
}
