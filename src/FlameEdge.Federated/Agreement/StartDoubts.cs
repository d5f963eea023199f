using System.Text;
using System.Text.Json;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>Notes why a run could not begin with the model of the last run, so that its end reports it also after a restart.</summary>
internal static class StartDoubts
{
    private const string Collection = "doubts";
    private const string Anew = "this run began anew";

    /// <summary>The doubt for a reason.</summary>
    public static string Text(JobSpec job, string why) =>
        $"{Anew}, from the {(job.Model?.Path is null ? "seed" : "model file")}, because {why}";

    /// <summary>Logs a reason, and keeps it for the end of the run.</summary>
    public static void Note(RoleContext context, string why)
    {
        context.StartDoubts.Add(Text(context.Job, why));
        context.Observer.Say(context.Worker.Id, context.StartDoubts[^1]);
    }

    /// <summary>The context without a start that does not fit its rows. It stores a doubt after the first round.</summary>
    public static async Task<RoleContext> AddToAsync(RoleContext context, CancellationToken cancellationToken)
    {
        if (context.Job.Rounds.Count == 0 || !context.Plan.IsTop(context.Worker))
        {
            return context;
        }

        var key = context.Worker.Id.Value;
        var fits = context.Start?.Fits(context.Description) != false;
        var stored = await context.State.ReadAsync(Collection, key, cancellationToken);
        if (stored is not null)
        {
            context.StartDoubts.Add(JsonElement.Parse(stored).ToString());
        }
        else if (!fits && context.Description?.Doubts?.Any(static doubt => doubt.StartsWith(Anew, StringComparison.Ordinal)) != true)
        {
            Note(context, "the model of the last run has learned from other columns or classes");
        }

        return context with
        {
            Start = fits ? context.Start : null,
            LearnedAsync = async token =>
            {
                if (stored is null && context.StartDoubts is [var doubt, ..])
                {
                    stored = Encoding.UTF8.GetBytes($"\"{JsonEncodedText.Encode(doubt)}\"");
                    await context.State.CommitAsync([new StateChange(Collection, key, stored)], token);
                }

                await context.LearnedAsync(token);
            },
        };
    }
}
