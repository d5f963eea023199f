namespace FlameEdge.Sdk.Tests.Roles;

internal sealed record Note(string Text);
