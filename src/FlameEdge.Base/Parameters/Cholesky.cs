namespace FlameEdge.Parameters;

/// <summary>Solves equations with a symmetric, positive definite matrix. The results hold NaN for any other matrix.</summary>
internal sealed class Cholesky
{
    private const int LargestGain = 1000;
    private readonly int _size;
    private readonly double[] _factor;

    /// <summary>Factors a matrix.</summary>
    /// <param name="size">Rows and columns.</param>
    /// <param name="matrix">Gives an entry of the lower triangle.</param>
    public Cholesky(int size, Func<int, int, double> matrix)
    {
        _size = size;
        _factor = new double[size * size];
        for (var i = 0; i < size; i++)
        {
            for (var j = 0; j <= i; j++)
            {
                var rest = matrix(i, j) - PortableSums.Dot<double>(_factor.AsSpan(i * size, j), _factor.AsSpan(j * size, j));
                _factor[(i * size) + j] = i == j ? Math.Sqrt(rest) : rest / _factor[(j * size) + j];
            }
        }
    }

    /// <summary>Factors a covariance from rounded sums. If it is not positive definite, its ridge grows by powers of ten.</summary>
    /// <param name="size">Rows and columns; above 0.</param>
    /// <param name="matrix">Gives an entry of the lower triangle, with its ridge multiplied by the third argument.</param>
    public static Cholesky OfRounded(int size, Func<int, int, int, double> matrix)
    {
        var gain = 1;
        while (true)
        {
            // A row that fails leaves NaN in all later rows.
            var factored = new Cholesky(size, (i, j) => matrix(i, j, gain));
            if (factored._factor[^1] > 0 || gain == LargestGain)
            {
                return factored;
            }

            gain *= 10;
        }
    }

    /// <summary>The inverse, row by row.</summary>
    /// <inheritdoc cref="Cholesky(int, Func{int, int, double})" path="/param"/>
    public static double[] Inverse(int size, Func<int, int, double> matrix)
    {
        var factor = new Cholesky(size, matrix)._factor;

        // Row j of this holds column j of the factor's inverse.
        var columns = new double[size * size];
        for (var j = 0; j < size; j++)
        {
            for (var i = j; i < size; i++)
            {
                var known = PortableSums.Dot<double>(factor.AsSpan(i * size, i), columns.AsSpan(j * size, i));
                columns[(j * size) + i] = ((i == j ? 1 : 0) - known) / factor[(i * size) + i];
            }
        }

        var inverse = new double[size * size];
        for (var at = 0; at < inverse.Length; at++)
        {
            inverse[at] = PortableSums.Dot<double>(columns.AsSpan(at / size * size, size), columns.AsSpan(at % size * size, size));
        }

        return inverse;
    }

    /// <summary>Maps a vector so that its squared length is vᵀ M⁻¹ v. With a covariance, that is the Mahalanobis distance.</summary>
    public double[] Whiten(ReadOnlySpan<double> vector)
    {
        var white = new double[_size];
        for (var i = 0; i < _size; i++)
        {
            var known = PortableSums.Dot<double>(_factor.AsSpan(i * _size, i), white.AsSpan(0, i));
            white[i] = (vector[i] - known) / _factor[(i * _size) + i];
        }

        return white;
    }

    /// <summary>Returns M⁻¹ v.</summary>
    public double[] Solve(ReadOnlySpan<double> vector)
    {
        var solved = Whiten(vector);
        for (var i = _size - 1; i >= 0; i--)
        {
            solved[i] /= _factor[(i * _size) + i];
            for (var j = 0; j < i; j++)
            {
                solved[j] -= _factor[(i * _size) + j] * solved[i];
            }
        }

        return solved;
    }
}
