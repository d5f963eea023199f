namespace FlameEdge.Torch.Passes;

/// <summary>A copy of a tensor's values for a caller, who may still read them after another thread has disposed the tensor.</summary>
internal sealed class ManagedCopy
{
    private float[] _values = [];
    private int? _length;

    /// <summary>The copy. It is made at the first call after <see cref="Outdate"/>.</summary>
    public ReadOnlySpan<float> Of(ReadOnlySpan<float> native)
    {
        if (_length is null)
        {
            _values = _values.Length < native.Length ? new float[native.Length] : _values;
            native.CopyTo(_values);
            _length = native.Length;
        }

        return _values.AsSpan(0, _length.Value);
    }

    /// <summary>Records that the tensor has changed.</summary>
    public void Outdate() => _length = null;
}
