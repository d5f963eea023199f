using FlameEdge.Live.Notifying;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.Agent.Configuration;

/// <summary>
/// The passwords and webhook addresses that a host gives an agent. They are taken out before the layers are built, because the values of
/// layers appear in messages and reports.
/// </summary>
internal sealed class HostSecrets
{
    private const string Broker = "broker";
    private const string Url = "url";

    private readonly Dictionary<string, (string Text, string Place)> _passwords = new(StringComparer.Ordinal);
    private readonly Dictionary<string, GivenAddress> _addresses = new(StringComparer.Ordinal);
    private readonly List<ConfigProblem> _problems = [];
    private string? _heartbeat;

    /// <summary>Takes the secrets out of a copy of the agents' section. An address leaves the name of its key in place of a file.</summary>
    /// <returns>The section without them.</returns>
    public IConfigurationSection Take(IConfigurationSection section)
    {
        var rest = section.AsEnumerable().ToDictionary(StringComparer.OrdinalIgnoreCase);
        foreach (var broker in new[] { Broker, SensorBrokerKeys.Name })
        {
            var key = $"{section.Path}:{broker}:password";
            if (rest.Remove(key, out var password))
            {
                // The section may have had no other key.
                rest.Remove($"{section.Path}:{broker}", out _);
                Keep(broker, password, key);
            }
        }

        foreach (var webhook in section.GetSection(NotifyKey.Name).GetChildren())
        {
            TakeAddress(webhook, rest);
        }

        _heartbeat = TakeAddress(section.GetSection(HeartbeatKey.Name), rest);
        return new ConfigurationBuilder().AddInMemoryCollection(rest).Build().GetSection(section.Path);
    }

    /// <summary>Takes a key such as <c>broker.password</c> from the host's code. Returns false for any other key.</summary>
    public bool TryTake(string key, string value, string place)
    {
        if (key.Split('.') is not [(Broker or SensorBrokerKeys.Name) and var broker, "password"])
        {
            return false;
        }

        Keep(broker, value, $"{place} ({key})");
        return true;
    }

    /// <summary>Puts the secrets into the settings, and returns their problems.</summary>
    /// <param name="shared">The password of all the host's services; null for none.</param>
    /// <param name="values">The values from which the settings were read.</param>
    public IReadOnlyList<ConfigProblem> Apply(AgentSettings to, string? shared, IReadOnlyDictionary<string, ConfigValue> values)
    {
        List<ConfigProblem> problems = [.. _problems];
        foreach (var (broker, (_, place)) in _passwords)
        {
            if (values.GetValueOrDefault($"{broker}.passwordFile") is { Layer: "host" or "code" } file)
            {
                problems.Add(new(broker, $"{place}: the login also has a password file ({file.Place}); remove one"));
            }
        }

        if (_passwords.TryGetValue(Broker, out var own))
        {
            to.Broker.PasswordFile = null;
        }

        to.Broker.Password = own.Text ?? (to.Broker.PasswordFile is null ? shared : null);
        if (_passwords.TryGetValue(SensorBrokerKeys.Name, out var sensors))
        {
            if (to.SensorBroker is { } options)
            {
                options.PasswordFile = null;
                options.Password = sensors.Text;
            }
            else
            {
                problems.Add(new(SensorBrokerKeys.Name, $"{sensors.Place}: the address is missing; add {SensorBrokerKeys.Name}.url"));
            }
        }

        to.Notify =
        [
            .. to.Notify.Select(one => _addresses.TryGetValue(one.Name, out var url) ? one with { UrlFile = one.Name, Given = url } : one),
        ];
        if (_heartbeat is { } name && to.Heartbeat?.UrlFile.EndsWith(name, StringComparison.Ordinal) is true)
        {
            to.Heartbeat = to.Heartbeat with { UrlFile = name, Given = _addresses[name] };
        }

        return problems;
    }

    private void Keep(string broker, string? password, string place)
    {
        if (!string.IsNullOrEmpty(password))
        {
            _passwords[broker] = (password, place);
        }
    }

    // Returns the name that stands for the address; null if there is no valid address.
    private string? TakeAddress(IConfigurationSection owner, Dictionary<string, string?> rest)
    {
        var key = $"{owner.Path}:{Url}";
        if (!rest.Remove(key, out var text) || string.IsNullOrEmpty(text))
        {
            return null;
        }

        if (owner[NotifyKey.UrlFile] is not null)
        {
            _problems.Add(new(Url, $"{key}: there is also a '{NotifyKey.UrlFile}'; remove one"));
            return null;
        }

        rest[$"{owner.Path}:{NotifyKey.UrlFile}"] = key;
        if (!WebhookAddress.TryParse(text, out var address))
        {
            _problems.Add(new(Url, $"{key} is not an address; write one that begins with https:// or http://"));
            return null;
        }

        _addresses[key] = new(address);
        return key;
    }
}
