using FlameEdge.CurrentModels;
using FlameEdge.Hosting;
using FlameEdge.Topology;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace FlameEdge;

/// <content>Adds the client, and models that follow their jobs through it.</content>
public sealed partial class FlameEdgeBuilder
{
    /// <summary>
    /// Adds a <see cref="FlameEdgeClient"/> as a singleton, to watch the fleet and give it jobs. It connects when the host starts, and its
    /// streams wait for a broker that starts later. A host has one client, with the options of all calls.
    /// </summary>
    /// <param name="configure">Sets options in code, in addition to the section <c>FlameEdge:Client</c>.</param>
    public FlameEdgeBuilder AddClient(Action<FlameEdgeClientOptions>? configure = null)
    {
        if (!_parts.IsTooLate())
        {
            var client = Client();
            client.Configure(configure);
            client.CountsForHealth = true;
        }

        return this;
    }

    /// <summary>
    /// Adds a <see cref="CurrentModel"/> as a singleton, which predicts with the current version of a fleet's job. It follows each new
    /// version and each revert, and keeps a copy for starts without the broker.
    /// </summary>
    /// <remarks>With several models, ask for each by its job's name: <c>[FromKeyedServices("presses")] CurrentModel model</c>.</remarks>
    /// <param name="job">Name of the job. It need not exist yet.</param>
    /// <param name="configure">Sets options in code, in addition to the section <c>FlameEdge:Models</c>.</param>
    /// <exception cref="ArgumentException">No job can have this name.</exception>
    public FlameEdgeBuilder AddModel(string job, Action<CurrentModelOptions>? configure = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(job);
        if (!SafeName.IsSafe(job))
        {
            throw new ArgumentException(
                $"'{job}' cannot be the name of a job. Use the name in JobStatus.Job, without a version",
                nameof(job)
            );
        }

        if (!_parts.IsTooLate())
        {
            (_parts.Checked.OfType<ModelRecipe>().FirstOrDefault(model => model.Job == job) ?? NewModel(job)).Configure(configure);
        }

        return this;
    }

    private ClientRecipe Client()
    {
        if (_parts.Checked.OfType<ClientRecipe>().FirstOrDefault() is { } known)
        {
            return known;
        }

        var client = new ClientRecipe(_parts);
        _parts.Checked.Add(client);
        _parts.Health.Add(client);
        Services.AddSingleton(client.Open);
        Services.AddSingleton<IHostedService>(services => new HostedClient(services.GetRequiredService<FlameEdgeClient>()));
        return client;
    }

    private ModelRecipe NewModel(string job)
    {
        Client();
        var model = new ModelRecipe(_parts, job);
        _parts.Checked.Add(model);
        _parts.Health.Add(model);
        Services.AddKeyedSingleton(job, (services, _) => model.Open(services));
        Services.AddKeyedSingleton(job, (services, _) => services.GetRequiredKeyedService<ModelFollower>(job).Model);
        Services.AddSingleton<IHostedService>(services => new HostedModel(model, services));
        Services.TryAddSingleton(OnlyModel);
        return model;
    }

    private CurrentModel OnlyModel(IServiceProvider services) =>
        _parts.Checked.OfType<ModelRecipe>().Select(static model => model.Job).ToList() is var jobs && jobs is [var only]
            ? services.GetRequiredKeyedService<CurrentModel>(only)
            : throw new InvalidOperationException(
                $"This host has the models {string.Join(", ", jobs)}. Name one: [FromKeyedServices(\"{jobs[0]}\")] CurrentModel model"
            );
}
