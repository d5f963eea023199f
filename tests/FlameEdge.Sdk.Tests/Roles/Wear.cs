namespace FlameEdge.Sdk.Tests.Roles;

internal sealed record Wear(int Level);
